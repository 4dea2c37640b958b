---
# On a node, because the load balancers use no node that waits for its configuration.
- name: heal | Reset the settings that are lost
  oracle1.minio.heal_bucket_settings:
    reset_lost: true
    endpoints: ["{{ inventory_hostname | oracle1.minio.url(__minio.scheme, minio_server_api_port) }}"]
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
  register: __minio_heal_reset
  become: true
  when: minio_heal_reset_settings | bool
  # Each node in turn: the first one resets, and each waits until it serves.
  throttle: 1

- name: heal | Show the settings that configure.yml must apply again
  ansible.builtin.debug:
    msg: "{{ __minio_heal_reset.repaired }}"
  when: __minio_heal_reset.repaired | default([]) | length > 0

- name: heal | Check and repair every object
  oracle1.minio.heal:
    bucket: "{{ __minio_heal_bucket or omit }}"
    scan_mode: "{{ minio_heal_scan }}"
    stall_timeout: "{{ __minio_operations_stall_timeout }}"
    # Long enough for a reboot of a large server.
    use_timeout: 1800
    state_path: "~/.cache/oracle1.minio/heal/{{ minio_cluster_name }}_{{ __minio_heal_bucket }}.json"
  # The empty bucket name '' heals the whole cluster. Unlike a heal of named buckets, this includes
  # MinIO's configuration, IAM data and bucket settings.
  loop: "{{ __minio_heal_buckets or [''] }}"
  loop_control:
    loop_var: __minio_heal_bucket
    label: "{{ __minio_heal_bucket or 'all buckets' }}"
  register: __minio_heal_healed
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: heal | Check whether the nodes have the integrity patches
  ansible.builtin.import_role:
    name: oracle1.minio.minio_report
    tasks_from: redundancy

- name: heal | Run the extra checks for an unpatched release
  ansible.builtin.include_tasks: heal_unpatched.yml
  when: inventory_hostname in __minio_heal_unpatched

- name: heal | Report the results on the controller
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  block:
    - name: heal | Show the heal result
      ansible.builtin.debug:
        msg: "{{ __minio_heal_found }}"

    - name: heal | Read the status of background healing
      oracle1.minio.heal:
        action: status
      register: __minio_heal_background

    - name: heal | Write the report
      ansible.builtin.copy:
        content: "{{ __minio_heal_found | combine({'background': __minio_heal_background.heal}) | to_nice_json }}\n"
        dest: "{{ minio_heal_report | expanduser | realpath }}"
        mode: "0644"
      when: minio_heal_report | length > 0

    - name: heal | Check that everything was repaired
      ansible.builtin.assert:
        that: __minio_heal_found.problems | length == 0
        fail_msg: "{{ __minio_heal_found.problems | join('; ') }}. {{ __minio_heal_found.advice }}"
        quiet: true
