---
# playbooks/_end.yml records a digest of the variables after a whole run. members.yml removes it before a run deploys other ones.
- name: deployed | Find the reachable hosts and lock the cluster
  ansible.builtin.import_tasks: members.yml

- name: deployed | Compare each host's variables with those that it has
  ansible.builtin.set_fact:
    __minio_is_deployed: "{{ lookup('oracle1.minio.preflight_options').digest in [__minio_member.member.deployed | default('')] | select }}"

- name: deployed | Say that no host is changed
  ansible.builtin.debug:
    msg: The hosts have all their credentials. Only users and service accounts are updated.
  run_once: true # noqa: run-once[task] one cluster for all hosts
  when: __minio.hosts | map('extract', hostvars) | map(attribute='__minio_is_deployed', default=false) is all
  register: __minio_deployed
