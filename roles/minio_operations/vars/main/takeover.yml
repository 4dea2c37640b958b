---
__minio_adopt_hosts: "{{ minio_adopt_hosts | oracle1.minio.split_names }}"
# Ansible would look for a relative path beside the playbook, not in the working directory.
__minio_adopt_ca_file: "{{ minio_adopt_ca_file | realpath if minio_adopt_ca_file and minio_adopt_ca_file is file else minio_adopt_ca_file }}"
__minio_adopted: >-
  {{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['__minio_adopt_found', 'servers'])))
  | oracle1.minio.adoption(__minio_adopt_hosts, hostvars) }}

# Marker file for a node that move.yml is still copying data to. While it exists, MinIO does not start (roles/minio_server/files/minio_drives.py).
__minio_move_waiting: "{{ __minio_server_install_dir }}/moving"
__minio_move_folder: /root/.oracle1-move
__minio_move_comment: oracle1-move-{{ inventory_hostname }}
__minio_move_rsync:
  - rsync
  - --archive
  - --numeric-ids
  - --delete
  - --no-group
  - --chown={{ minio_server_user }}
  - --exclude=/.minio.sys/tmp/
  - --rsh=ssh -i {{ __minio_move_folder }}/key -p {{ hostvars[minio_move_from.host].ansible_port | default(22) }} -o BatchMode=yes
    -o UserKnownHostsFile={{ __minio_move_folder }}/known_hosts -o HostKeyAlias=old
  - "{{ __minio_move_machine.stdout_lines[0] }}@{{ hostvars[minio_move_from.host] | oracle1.minio.peer_address(true) }}:{{ __minio_move_drive.value }}/"
  - "{{ __minio_move_drive.key }}/"
__minio_move_again: "{{ __minio_move_copied.results | selectattr('rc', 'eq', 30) | length > 0 }}"
# The port on which the existing cluster replicates to the new one in move_live.yml. The default SELinux policy allows nginx to bind to it.
__minio_move_port: 8008
__minio_move_config: /etc/nginx/minio_move.conf
__minio_move_unit: minio-move.service
__minio_move_old_root: "{{ (minio_configure_manifest_old_root.users | default([{}]))[0] }}"
__minio_move_old_api:
  endpoint: "{{ minio_move_old_endpoint }}"
  access_key: "{{ __minio_move_old_root.name }}"
  secret_key: "{{ __minio_move_old_root.secret_key }}"
  ca_content: "{{ minio_tls_extra_authorities | default('') }}"
  proxy_command: "{{ minio_api_proxy_command }}"
