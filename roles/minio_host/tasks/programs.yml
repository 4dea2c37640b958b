---
- name: programs | Back up the configuration of services that were already installed
  oracle1.minio.host_programs:
    names: "{{ __minio.system.services.programs }}"
    state: kept
    used: "{{ ['minio'] if __minio_is_adopted else [] }}"
