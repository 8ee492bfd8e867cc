---
argument_specs:
  main:
    short_description: Build archives from a checkout, and keep them for the other roles
    description:
      - Runs a build command in a checkout, and copies the built archives to C(aurora_cluster_builds) on the controller.
      - Nothing is kept unless there is one archive for each pattern, with the programs where the roles look for them.
    options:
      build_checkout:
        description: The directory that the build command is run in, on the machine that builds.
        type: path
        required: true
      build_machine:
        description: The build machine, either V(localhost) or an inventory host. Set it for all hosts, because the playbook reads the value of localhost.
        type: str
        default: localhost
      build_command:
        description: The build command, run by C(sh).
        type: str
        default: ./gradlew distTar
      build_archives:
        description: The archives to keep. Each is a pattern, relative to the checkout or absolute, that must match exactly one file.
        type: dict
        default:
          aurora-scheduler: dist/distributions/aurora-scheduler-*.tar
        options:
          aurora-scheduler:
            description: The scheduler, with C(bin/aurora-scheduler).
            type: str
          aurora-executor:
            description: The executor and the observer, with C(bin/thermos_executor.pex) and C(bin/thermos_observer.pex).
            type: str
          aurora-tools:
            description: The clients, with C(bin/kaurora.pex) and C(bin/kaurora_admin.pex).
            type: str
          mesos:
            description: Mesos, with C(sbin/mesos-master), C(sbin/mesos-agent) and C(bin/mesos-log).
            type: str
