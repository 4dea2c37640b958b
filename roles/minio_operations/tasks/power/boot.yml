---
- name: power | boot | Wait until the hosts have booted # noqa: ignore-errors see below
  ansible.builtin.wait_for_connection:
    timeout: "{{ minio_start_timeout }}"
  # If a host stays down, start the other nodes without it.
  ignore_errors: true
  when: __minio_run is not defined
