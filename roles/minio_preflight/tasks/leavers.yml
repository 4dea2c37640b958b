---
# Run this file in a play of its own. Otherwise the play's later tasks would include the hosts that
# add_host adds here.
- name: leavers | Add hosts that were removed from a group to minio_leaving
  ansible.builtin.add_host:
    name: "{{ __minio_preflight_leaver.key }}"
    groups: minio_leaving
    __minio_leaves: "{{ __minio_preflight_leaver.value.parts }}"
  loop: "{{ __minio_run.leaving | dict2items | selectattr('key', 'in', groups['all']) }}"
  loop_control:
    loop_var: __minio_preflight_leaver
    label: "{{ __minio_preflight_leaver.key }}"
  changed_when: false

- name: leavers | Add hosts that were removed from the inventory to minio_leaving
  # The inventory no longer has the SSH settings of the removed hosts, so they get those of the current host.
  ansible.builtin.add_host:
    name: "{{ __minio_preflight_leaver.key }}"
    groups: minio_leaving
    __minio_leaves: "{{ __minio_preflight_leaver.value.parts }}"
    ansible_host: "{{ __minio_preflight_leaver.value.ssh | default(__minio_preflight_leaver.value.address) }}"
    ansible_user: "{{ hostvars[inventory_hostname].ansible_user | default(omit) }}"
    ansible_port: "{{ hostvars[inventory_hostname].ansible_port | default(omit) }}"
    ansible_ssh_private_key_file: "{{ hostvars[inventory_hostname].ansible_ssh_private_key_file | default(omit) }}"
    ansible_ssh_common_args: "{{ hostvars[inventory_hostname].ansible_ssh_common_args | default(omit) }}"
  loop: "{{ __minio_run.leaving | dict2items | rejectattr('key', 'in', groups['all']) }}"
  loop_control:
    loop_var: __minio_preflight_leaver
    label: "{{ __minio_preflight_leaver.key }}"
  changed_when: false
