---
- name: client_copy | Download or build mc
  ansible.builtin.include_tasks: release.yml
  vars:
    __minio_release_components: [client]

- name: client_copy | Create the directory for the mc release
  oracle1.minio.host:
    owner: root
    group: root
    files:
      - {path: "{{ __minio_client_release_dir }}", state: directory}
  register: __minio_client_directory

- name: client_copy | Copy the mc binary
  ansible.builtin.copy:
    src: "{{ __minio_client_binary }}"
    dest: "{{ __minio_client_release_dir }}/mc"
    owner: root
    group: root
    mode: "0755"
  register: __minio_client_copied
  changed_when: __minio_client_copied is changed or __minio_client_copied is failed
  # Ignore a failure in check mode before the first installation, when mc's directory does not exist yet.
  failed_when:
    - __minio_client_copied is failed
    - not (ansible_check_mode and __minio_client_directory is changed)
  when: __minio_client_binary is file
