---
# Marker file for a node that move.yml is still copying data to. While it exists, MinIO does not start (roles/minio_server/files/minio_drives.py).
__minio_move_waiting: "{{ __minio_server_install_dir }}/moving"
__minio_move_folder: /root/.oracle1-move
__minio_move_comment: oracle1-move-{{ inventory_hostname }}
__minio_move_rsync:
  - rsync
  - --archive
  - --numeric-ids
  - --delete
  # Compare nanoseconds: an overwrite within the same second can leave xl.meta the same size.
  - --modify-window=-1
  - --no-group
  - --chown={{ minio_server_user }}
  - --exclude=/.minio.sys/tmp/
  - --rsh=ssh -i {{ __minio_move_folder }}/key -p {{ hostvars[minio_move_from.host].ansible_port | default(22) }} -o BatchMode=yes
    -o UserKnownHostsFile={{ __minio_move_folder }}/known_hosts -o HostKeyAlias=old
  - "{{ __minio_move_machine.stdout_lines[0] }}@{{ __minio.peer(minio_move_from.host, outside_vpn=true) }}:{{ __minio_move_drive.value }}/"
  - "{{ __minio_move_drive.key }}/"
__minio_move_by_checksum: [--checksum, --include=*/, --include=xl.meta, --exclude=*]
__minio_move_due: "{{ __minio_move_begun.stat.exists or __minio_server_seen.facts.drives | selectattr('format_json') | length == 0 }}"
# Pairs of a running server and its drive, for this node's source directories. The old host may run other MinIO servers, too.
__minio_move_in_use: >-
  {{ __minio_move_old.servers | default([]) | subelements('drives')
  | selectattr('1.directory', 'in', (minio_move_from.drives | default({})).values() | list) | list }}
__minio_move_written: "{{ __minio_move_in_use | map(attribute='1.directory') | list }}"
__minio_move_tasks: "{{ __minio_move_task_places | select('file') | first | default('') }}"
__minio_move_task_places:
  - "{{ minio_move_tasks | expanduser | realpath }}"
  - "{{ (playbook_dir, minio_move_tasks) | path_join }}"
  - "{{ (playbook_dir, 'tasks', minio_move_tasks) | path_join }}"
# The settings from the environment and from the manifest that are absolute paths, as {key, value}.
__minio_move_settings: "{{ [minio_server_settings | default({})] + __minio_operations_manifest.config | default([]) | map(attribute='settings', default={}) }}"
__minio_move_paths: "{{ __minio_move_settings | map('dict2items') | flatten | selectattr('value', 'match', '/') }}"
# move_live.yml does not load the defaults of the role minio_server.
__minio_move_user: "{{ minio_server_user | default('minio-user') }}"
__minio_move_skipped: "{{ minio_move_skip_checks | oracle1.minio.split_names }}"
# The share of the new drives that the old data may fill.
__minio_move_fill: 0.95
__minio_move_again: "{{ __minio_move_copied.results | selectattr('rc', 'eq', 30) | length > 0 }}"
# The port on which the existing cluster replicates to the new one in move_live.yml. The default SELinux policy allows nginx to bind to it.
__minio_move_port: 8008
__minio_move_tls: "{{ __minio.tls and not minio_move_plain_text | bool }}"
__minio_move_new_endpoint: >-
  {{ __minio.peer(__minio.balancers[0], outside_vpn=true) | oracle1.minio.url('https' if __minio_move_tls else 'http', __minio_move_port) }}
# Seconds that the comparison waits for writes that are being replicated.
__minio_move_patience: 120
__minio_move_config: /etc/nginx/minio_move.conf
__minio_move_unit: minio-move.service
__minio_move_old_root: "{{ (minio_configure_manifest_old_root.users | default([{}]))[0] }}"
# For inventories that name no endpoint of the old cluster.
__minio_move_old_url: >-
  {{ __minio.peer(minio_move_from.host, outside_vpn=true)
  | oracle1.minio.url('https' if __minio_move_in_use[0][0].tls else 'http', __minio_move_in_use[0][0].port) }}
__minio_move_old_api:
  endpoint: "{{ minio_move_old_endpoint or minio_adopt_endpoint or __minio_move_old_url }}"
  access_key: "{{ __minio_move_old_root.name | default(__minio_move_in_use[0][0].root_user) }}"
  secret_key: "{{ __minio_move_old_root.secret_key | default(__minio_move_in_use[0][0].root_password) }}"
  ca_content: "{{ minio_tls_extra_authorities | default('') }}"
  proxy_command: "{{ minio_api_proxy_command }}"
