---
# Show an account's secret key and the CA certificate for clients. Both are derived from the master secret, so no host is contacted.
#   ansible-playbook playbooks/credentials.yml -i inventories/prod -e minio_credentials=user:ocr
#     -e minio_credentials_file=ocr.json    write them to a file that only you can read, instead of printing them
#     -e minio_credentials_dir=ocr          write a folder of configuration files for S3 clients (docs/applications.md)
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Show credentials
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Show the credentials
      ansible.builtin.import_role:
        name: oracle1.minio.minio_configure
        tasks_from: credentials
