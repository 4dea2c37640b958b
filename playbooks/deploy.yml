---
# Run preflight checks, then deploy certificates, MinIO nodes and load balancers.
- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: quorum

- name: Prepare the hosts
  ansible.builtin.import_playbook: prepare.yml

# This play runs only with --tags release, to download MinIO's binaries in advance. Otherwise they are downloaded when a node needs them.
- name: Download the release
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Download or build the release
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: release
        # Skip Ansible's argument validation task. It has the tag `always`, so it would run even when this play is not selected.
        rolespec_validate: false
      tags: [release, never]

- name: Deploy the nodes
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install and start MinIO
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        rolespec_validate: false
      tags: [server]

- name: Deploy the load balancers
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Install the load balancer
      ansible.builtin.import_role:
        name: oracle1.minio.minio_lb
        rolespec_validate: false
      tags: [lb]

# The watchdog kills MinIO servers that hang. It is installed last, because it must not run during the cluster's first start.
- name: Deploy the watchdog
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the watchdog
      ansible.builtin.import_role:
        name: oracle1.minio.minio_watchdog
        rolespec_validate: false
      tags: [watchdog]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
