---
- name: version | Fail if ansible-core is older than 2.19
  ansible.builtin.fail:
    msg: >-
      Nothing was changed. This is ansible-core {{ ansible_version.full }}, and the collection needs 2.19 or later, which needs Python 3.11
      or later. In the collection's folder, run: python3.11 -m venv --clear .venv && . .venv/bin/activate && pip install ansible -r requirements.txt
  run_once: true # noqa: run-once[task] one controller for all hosts
  when: (ansible_version.major, ansible_version.minor) < (2, 19)
