---
- name: power | boot | Wait until the hosts have booted
  ansible.builtin.wait_for_connection:
    timeout: "{{ minio_start_timeout }}"
  # If a host stays down, start the other nodes without it.
  register: __minio_power_booted
  ignore_errors: true
  when: __minio_run is not defined
