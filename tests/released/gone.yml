---
# What a release had and this tree does not take: its text in the records here, in which * stands for anything, and why that breaks no
# promise. Only what the release itself called internal, or what never had a meaning, may stand here.
"common *": &internal 0.1.0 said of this role that playbooks need not use it; it is called _common now
common_*: *internal
# Only the playbooks that read an option refuse these values. [dfl] is a dict, a float or a list. [bdf] is a bool, a dict or a float.
"aurora_cluster_take_over is [dfl]*": &switch the spec said raw, but only true and false had a meaning
"import_partly is [dfl]*": *switch
"jobs_detailed_exitcode is [dfl]*": *switch
"jobs_keep_going is [dfl]*": *switch
"jobs_partly is [dfl]*": *switch
"plan_detailed_exitcode is [dfl]*": *switch
"replace_partly is [dfl]*": *switch
"reset_data is [dfl]*": *switch
"resize_gone is [dfl]*": *switch
"restore_over_tasks is [dfl]*": *switch
"rotate_over_tasks is [dfl]*": *switch
"drill_failures is [bdf]*": &names the spec said raw, but only names had a meaning
"jobs_from is [bdf]*": *names
"jobs_only is [bdf]*": *names
"jobs_remove is [bdf]*": *names
"restore_components is [bdf]*": *names
"restart_components is [bdf]*": *names
"update_machines_only is [bdf]*": *names
