---
- name: move | disconnect | Remove the key from authorized_keys on the old host
  ansible.builtin.lineinfile:
    path: "~/.ssh/authorized_keys"
    regexp: " {{ __minio_move_comment }}$"
    state: absent
  delegate_to: "{{ minio_move_from.host }}"
  vars:
    ansible_become: false
  throttle: 1

- name: move | disconnect | Delete the SSH key
  ansible.builtin.file:
    path: "{{ __minio_move_folder }}"
    state: absent
