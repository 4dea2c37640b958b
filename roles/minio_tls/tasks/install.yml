---
- name: install | Check that the hosts trust the CA of this inventory
  ansible.builtin.assert:
    that: __minio_tls_ca.problems | length == 0
    quiet: true
    success_msg: The CA on the hosts does not conflict with the CA of this inventory
    fail_msg: "Nothing was changed. {{ __minio_tls_ca.problems | join('. ') }}. See docs/tls.md."
  when: minio_tls_source == 'private_ca'

- name: install | Prepare the host
  ansible.builtin.import_tasks: prepare.yml

# Nodes with different CAs cannot reach each other, and the old CA must not be trusted any longer.
- name: install | Stop MinIO for the CA of a new master secret
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: stop
    apply:
      tags: [always]
  when: minio_tls_source == 'private_ca' and __minio.is_server and inventory_hostname in __minio_tls_ca.replaced

- name: install | Install the key and the certificate
  ansible.builtin.include_tasks: "{{ minio_tls_source }}.yml"

- name: install | Install the CA bundle and the symlinks for MinIO
  ansible.builtin.import_tasks: publish.yml

- name: install | Check the installed certificate
  oracle1.minio.host_facts:
    certs_dir: "{{ minio_tls_dir }}"
    peers: "{{ __minio.system.query.peers }}"
    targets: "{{ __minio.system.query.targets }}"
  register: __minio_host_state

- name: install | Let the host renew its certificate
  ansible.builtin.import_tasks: renewal.yml
