---
- name: move | open_port | Read the IP addresses of the old hosts
  ansible.builtin.command:
    argv: [hostname, --all-ip-addresses]
  delegate_to: "{{ __minio_move_machine }}"
  vars:
    ansible_become: false
  loop: "{{ groups.minio_old }}"
  loop_control:
    loop_var: __minio_move_machine
    label: "{{ __minio_move_machine }}"
  changed_when: false
  check_mode: false
  register: __minio_move_addresses

- name: move | open_port | Write the nginx configuration and unit of the replication proxy
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - path: "{{ __minio_move_config }}"
        template: move/nginx.conf.j2
      - path: /etc/systemd/system/{{ __minio_move_unit }}
        template: move/service.j2
  register: __minio_move_files

- name: move | open_port | Start the replication proxy
  ansible.builtin.systemd_service:
    name: "{{ __minio_move_unit }}"
    daemon_reload: true
    enabled: true
    state: "{{ 'restarted' if __minio_move_files is changed else 'started' }}"
  when: not (ansible_check_mode and __minio_move_files is changed)

- name: move | open_port | Check that nginx stays up
  oracle1.minio.host:
    units:
      - name: "{{ __minio_move_unit }}"
