---
- name: renewal | Install or remove the future certificates and their timer
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - {path: "{{ __minio_tls_renewer | dirname }}", state: "{{ 'directory' if __minio_tls_renews else 'absent' }}", mode: "0755"}
      - path: "{{ __minio_tls_renewer }}"
        state: &state "{{ 'file' if __minio_tls_renews else 'absent' }}"
        src: minio_renew.py
      - path: "{{ minio_tls_dir }}/schedule.json"
        state: *state
        content: "{{ __minio_tls_status.schedule if __minio_tls_renews else '' }}"
        mode: "0600"
      - {path: /etc/systemd/system/minio-renew.service, state: *state, template: minio-renew.service.j2}
      - {path: /etc/systemd/system/minio-renew.timer, state: *state, template: minio-renew.timer.j2}
    units:
      - {name: minio-renew.timer, state: "{{ 'started' if __minio_tls_renews else 'stopped' }}"}
  diff: false
