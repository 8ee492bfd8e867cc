---
# antsibull-changelog: a change that a user notices brings a file of its own in fragments/, `make release` folds them into CHANGELOG.rst.
title: aurora.cluster
changes_file: changelog.yaml
changes_format: combined
notesdir: fragments
keep_fragments: false
mention_ancestor: true
sanitize_changelog: true
use_fqcn: true
add_plugin_period: true
changelog_nice_yaml: true
changelog_sort: version
ignore_other_fragment_extensions: true
vcs: git
output:
  - file: CHANGELOG.rst
    format: rst
prelude_section_name: release_summary
prelude_section_title: Release Summary
new_plugins_after_name: minor_changes
trivial_section_name: trivial
sections:
  - [breaking_changes, Breaking Changes / Porting Guide]
  - [removed_features, Removed Features (previously deprecated)]
  - [deprecated_features, Deprecated Features]
  - [major_changes, Major Changes]
  - [minor_changes, Minor Changes]
  - [security_fixes, Security Fixes]
  - [bugfixes, Bugfixes]
  - [known_issues, Known Issues]
