---
# Deploys the project's settings to a container on this computer. Run `molecule test` as root.
prerun: false
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventory/settings.yml
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
scenario:
  test_sequence: [create, prepare, converge, idempotence, verify, destroy]
