---
- name: release | Download or build the release
  oracle1.minio.release:
    wanted: "{{ __minio_release_wanted | selectattr('component', 'in', __minio_release_components | default(['server', 'client'])) }}"
    catalogue: "{{ __minio.release.entries }}"
    source: "{{ minio_release_source }}"
    cache_dir: "{{ minio_release_cache_dir }}"
    files: "{{ minio_release_files }}"
    go: "{{ minio_release_go | default(omit, true) }}"
    checksum_database: "{{ minio_release_checksum_database | bool }}"
  register: __minio_release_found
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
