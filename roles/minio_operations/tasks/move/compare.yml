---
- name: move | compare | Check whether the clusters are still linked
  oracle1.minio.manifest_info:
    kinds: [site_replication]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  register: __minio_move_link
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

# An unpatched server neither lists nor replicates a/b while the object a exists, so only its drives show such keys.
- name: move | compare | Look for nested keys on the old drives
  ansible.builtin.include_tasks: move/nested_keys.yml
  loop: "{{ groups.minio_old }}"
  loop_control:
    loop_var: __minio_move_host
    label: "{{ __minio_move_host }}"
  when:
    - inventory_hostname == ansible_play_hosts[0]
    - __minio_move_link.manifest.site_replication | length > 0
    - __minio_move_skipped | intersect(['objects', 'nested_keys']) | length == 0

# After the unlink, the clusters are expected to differ.
- name: move | compare | Compare the linked clusters
  when:
    - inventory_hostname == ansible_play_hosts[0]
    - __minio_move_link.manifest.site_replication | length > 0
  block:
    - name: move | compare | Compare all versions with their tags and locks
      oracle1.minio.bucket_compare:
        target: "{{ __minio_api | dict2items | rejectattr('key', 'eq', 'drill') | items2dict }}"
        include: [tags, locks]
        # Clients that have moved write to the new cluster first.
        ignore: [extra, etag]
        wait_timeout: "{{ __minio_move_patience }}"
      module_defaults:
        group/oracle1.minio.minio: "{{ __minio_move_old_api }}"
      register: __minio_move_compared
      # The next task fails instead, with the way out.
      ignore_errors: true
      delegate_to: localhost
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
      when: "'objects' not in __minio_move_skipped"

    - name: move | compare | Require every version on the new cluster
      ansible.builtin.assert:
        that: __minio_move_compared is skipped or __minio_move_compared.bucket_compare.equal | default(false)
        quiet: true
        fail_msg: >-
          Keep the old cluster: {{ __minio_move_compared.msg | default('') }}. The clusters stay linked. See "If the comparison fails" in docs/migrate.md.

    - name: move | compare | Check the manifest
      ansible.builtin.include_tasks: move/check_manifest.yml
      when: "'manifest' not in __minio_move_skipped"
