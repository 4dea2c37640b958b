---
- name: remove | Check whether this role installed Grafana
  ansible.builtin.stat:
    path: "{{ __minio_grafana_password_file }}"
    get_checksum: false
  register: __minio_grafana_mark

- name: remove | Find the data source
  ansible.builtin.import_tasks: clusters.yml

- name: remove | Remove the data source, and the dashboards unless another cluster uses them
  oracle1.minio.host:
    files: "{{ [{'path': __minio_grafana_sources, 'state': 'absent'}] + ([] if __minio_grafana_names.shared else __minio_grafana_boards) }}"
  vars:
    __minio_grafana_boards:
      - {path: "{{ __minio_grafana_provider }}", state: absent}
      - {path: "{{ minio_grafana_dashboards_dir }}", state: absent}
  register: __minio_grafana_removed

- name: remove | Restart Grafana if it stays installed
  ansible.builtin.systemd_service:
    name: "{{ minio_grafana_service }}"
    state: restarted
  when:
    - not (minio_grafana_install | bool and __minio_grafana_mark.stat.exists)
    - minio_grafana_service | length > 0
    - __minio_grafana_removed is changed

- name: remove | Remove Grafana and its data
  when:
    - minio_grafana_install | bool
    - __minio_grafana_mark.stat.exists
  block:
    # Removing the RPM leaves the service running, and its user could then not be deleted.
    - name: remove | Stop Grafana
      oracle1.minio.host:
        units: [{name: grafana-server.service, state: stopped}]

    - name: remove | Lift the hold on the package
      ansible.builtin.import_tasks: unhold.yml

    - name: remove | Remove the package
      ansible.builtin.package:
        name: [grafana]
        state: absent
      module_defaults:
        ansible.builtin.apt:
          purge: true
          autoremove: true
          # Check mode has not lifted the hold.
          allow_change_held_packages: true

    - name: remove | Remove the grafana user and group
      ansible.builtin.user:
        name: grafana
        state: absent

    - name: remove | Find the APT source of a mirror
      ansible.builtin.find:
        paths: /etc/apt/sources.list.d
        patterns: "*.list"
        contains: "{{ __minio_grafana_source_line }}"
      register: __minio_grafana_lists
      when: ansible_facts.os_family == 'Debian'

    - name: remove | Remove the APT source of a mirror, and its file if that is then empty
      # No module does both: apt_repository needs the exact line, and is deprecated.
      ansible.builtin.command:
        argv: [sh, -c, 'sed -i "\\#$1#d" "$0" && find "$0" -empty -delete', "{{ __minio_grafana_list }}", "{{ __minio_grafana_source_line }}"]
      loop: "{{ __minio_grafana_lists.files | default([]) | map(attribute='path') }}"
      loop_control:
        loop_var: __minio_grafana_list
        label: "{{ __minio_grafana_list }}"
      changed_when: true

    # The password file marks Grafana as installed by this role. It is deleted last, so that the next run can finish an interrupted removal.
    - name: remove | Remove Grafana's repository, database, logs and configuration
      oracle1.minio.host:
        files: "{{ __minio_grafana_places }}"
