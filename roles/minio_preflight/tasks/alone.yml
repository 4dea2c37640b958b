---
# A role on its own needs what the playbooks find out first: the hosts' addresses, the order of the nodes, and which hosts are down.
- name: alone | Require all hosts of the play at once
  ansible.builtin.assert:
    that: ansible_play_batch | length == ansible_play_hosts | length
    quiet: true
    fail_msg: >-
      Nothing was changed. Remove `serial` from this play: the roles compare all hosts, and restart one node at a time by themselves.
      To change only some hosts, use --limit.
  any_errors_fatal: true
  tags: [always]

- name: alone | Run the checks, and lock the cluster
  ansible.builtin.import_tasks: main.yml
  vars:
    __minio_needs: quorum
    # An earlier play may have had only some of these hosts.
    __minio_members_changed: true
  tags: [always]
