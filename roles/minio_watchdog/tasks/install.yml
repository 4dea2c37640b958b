---
# No handler is needed: a running watchdog restarts itself when its script or settings change.
- name: install | Install the watchdog's packages, files and systemd unit
  oracle1.minio.host:
    packages: "{{ __minio_watchdog_packages }}"
    owner: root
    group: root
    files:
      - path: "{{ __minio_watchdog_program | dirname }}"
        state: directory
      - path: "{{ __minio_watchdog_program }}"
        src: minio_watchdog.py
        mode: "0755"
      - path: "{{ __minio_watchdog_settings }}"
        template: settings.json.j2
        validate: python3 -m json.tool %s
      - path: "{{ __minio_watchdog_unit_file }}"
        template: minio-watchdog.service.j2
    units:
      - name: "{{ __minio_watchdog_unit }}"
  register: __minio_watchdog_kept
  notify: minio_watchdog unit
