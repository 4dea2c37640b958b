---
- name: record | Record the cluster's members
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - {path: "{{ __minio_host_drill_file }}", state: "{{ 'file' if minio_drill | bool else 'absent' }}", content: "This host belongs to a test cluster.\n"}
      - {path: "{{ __minio_host_record_file }}", content: "{{ (__minio.system.record | to_nice_json ~ '\n') | string }}"}
