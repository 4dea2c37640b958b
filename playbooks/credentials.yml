---
# Show what a client needs: an account's secret key and the authorities to trust. They come from the master secret; the hosts are not asked.
#   ansible-playbook playbooks/credentials.yml -i inventories/prod -e minio_credentials=user:ocr
#     -e minio_credentials_file=ocr.json    into a file that only you can read, instead of on the screen
#     -e minio_credentials_dir=ocr          into a folder that S3 clients read as it is (docs/applications.md)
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
