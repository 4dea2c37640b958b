---
- name: healer | Install the minio-healer service
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - only_with: healer.is_wanted
        files:
          - {path: /usr/local/lib/minio_healer/module_utils/_api, state: directory}
          - {path: /usr/local/lib/minio_healer/module_utils/_node, state: directory}
          - {path: /etc/minio, state: directory}
          - each: healer.code
          - {path: /etc/minio/healer.json, secret_template: healer.json.j2, mode: "0600"}
          - {path: /etc/systemd/system/minio-healer.service, template: minio-healer.service.j2}
      - unless: healer.is_wanted
        files: "{{ __minio_healer_removed }}"
    units: "{{ __minio.healer.units }}"
  register: __minio_healer_kept
  notify: minio_server healer

- name: healer | Restart minio-healer now if necessary
  ansible.builtin.meta: flush_handlers
