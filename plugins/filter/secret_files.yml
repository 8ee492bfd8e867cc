---
DOCUMENTATION:
  name: secret_files
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: Secrets as files that only root and one group can read
  description:
    - Turns names and texts into files in C(/etc/aurora-cluster), in the form in which a role describes the files of its daemon.
  positional: _input, group
  options:
    _input:
      description: Maps each file name to its contents.
      type: dict
      required: true
    group:
      description: The group of the daemon.
      type: str
      default: root
EXAMPLES: |
  files: "{{ {'mesos-master-zk': url} | aurora.cluster.secret_files('mesos') }}"
RETURN:
  _value:
    description: Path to C(content), C(owner), C(group), C(mode) and C(secret).
    type: dict
