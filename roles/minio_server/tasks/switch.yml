---
- name: switch | Name the trusted proxies
  oracle1.minio.host:
    owner: root
    group: root
    files: "{{ __minio_trusted_proxy_files }}"

- name: switch | Activate the release
  ansible.builtin.import_tasks: select.yml

- name: switch | Restart the nodes
  ansible.builtin.import_tasks: service.yml
