---
# Prepare the benchmark's hosts: TLS certificates, the MinIO nodes, and one host with nginx and HAProxy. run.py starts the services.
- name: Issue certificates
  hosts: minio_server:minio_lb
  gather_subset: ["!all", min, network]
  roles:
    - role: oracle1.minio.minio_tls

- name: Prepare the nodes
  hosts: minio_server
  gather_facts: false
  tasks:
    - name: Install xfsprogs
      ansible.builtin.package:
        name: xfsprogs

    - name: Create the MinIO user
      ansible.builtin.user:
        name: minio-user
        groups: minio-tls
        system: true
        create_home: false

    - name: Format the drive
      community.general.filesystem:
        dev: /dev/vdb
        fstype: xfs

    - name: Mount the drive
      ansible.posix.mount:
        path: /mnt/bench
        src: /dev/vdb
        fstype: xfs
        state: mounted

    - name: Make the MinIO user the owner of the drive
      ansible.builtin.file:
        path: /mnt/bench
        state: directory
        owner: minio-user
        group: minio-user
        mode: "0750"

    - name: Copy the MinIO binary
      ansible.builtin.copy:
        src: "{{ bench_server_binary }}"
        dest: /usr/local/bin/minio
        mode: "0755"

- name: Prepare the load balancer
  hosts: minio_lb
  gather_facts: false
  roles:
    - role: oracle1.minio.minio_lb
  tasks:
    - name: Install HAProxy
      ansible.builtin.package:
        name: haproxy

    - name: Create the directory for the candidates' configurations
      ansible.builtin.file:
        path: /etc/bench
        state: directory
        mode: "0755"
