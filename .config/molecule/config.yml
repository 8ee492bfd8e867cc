---
# What the scenarios have in common. Molecule reads it first, and what a scenario says itself takes its place.
prerun: false # it would install a copy of the collection in the user's home
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    ANSIBLE_COLLECTIONS_PATH: ${MOLECULE_PROJECT_DIRECTORY}/collections
    ANSIBLE_STDOUT_CALLBACK: ansible.builtin.default # for tools/molecule.sh, and to see which task failed
  playbooks:
    create: ${MOLECULE_PROJECT_DIRECTORY}/playbooks/provision.yml
    destroy: ${MOLECULE_PROJECT_DIRECTORY}/playbooks/destroy.yml
scenario:
  test_sequence: [destroy, create, converge, verify, destroy]
verifier:
  name: testinfra
  options:
    # Without an inventory nothing is collected.
    ansible-inventory: ${MOLECULE_SCENARIO_DIRECTORY}/inventory.yml
