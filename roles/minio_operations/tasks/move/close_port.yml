---
- name: move | close_port | Stop the replication proxy
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_move_unit }}", state: stopped}

- name: move | close_port | Remove the proxy's configuration and unit
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_move_config }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_move_unit }}", state: absent}
