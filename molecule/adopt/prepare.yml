---
# Set up the clusters that the tests adopt. They run the last MinIO release that upstream published as a binary. The cluster in containers imitates a
# typical Docker Compose setup: three servers with one volume each, behind nginx, with plain HTTP and weak passwords.
- name: Provide the MinIO server binary
  hosts: localhost
  connection: local
  gather_facts: true
  tasks:
    - name: Delete the inventories of an aborted run
      ansible.builtin.file:
        path: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY', default=undef()) }}/{{ item }}"
        state: absent
      loop: [containers, single, hand, role]

    - name: Build the binary unless it is cached
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: release
      vars:
        __minio_release_architectures: ["{{ __minio.architecture }}"]
        __minio_release_components: [server]
        minio_release: RELEASE.2025-09-07T16-13-09Z
        minio_release_source: build

- name: Create a MinIO cluster of containers
  hosts: old
  gather_facts: false
  tasks:
    - name: Install Podman and nginx
      ansible.builtin.apt:
        name: [podman, crun, netavark, aardvark-dns, iptables, nginx-light, xfsprogs]
        update_cache: true
        install_recommends: false

    - name: Format and mount a drive for the volumes and Podman's storage
      ansible.builtin.shell: # noqa: command-instead-of-module the mount module cannot remount a container's /proc/sys
        cmd: >-
          mount -o remount,rw /proc/sys && mkfs.xfs -q /dev/vdb && mount /dev/vdb /srv && mkdir -p /srv/image/usr/bin &&
          printf '[storage]\ndriver="overlay"\ngraphroot="/srv/containers"\nrunroot="/run/containers"\n' > /etc/containers/storage.conf
        creates: /srv/containers

    - name: Copy the MinIO binary
      ansible.builtin.copy:
        src: "{{ (hostvars.localhost.__minio_release_found.artifacts.server.values() | first).path }}"
        dest: /srv/image/usr/bin/minio
        mode: "0755"

    - name: Start the MinIO containers
      ansible.builtin.shell:
        cmd: |
          set -e -o pipefail
          tar -C /srv/image -c . | podman import --change 'ENTRYPOINT ["/usr/bin/minio"]' - minio
          podman network create --subnet 10.89.9.0/24 oracle1
          for n in 1 2 3; do
            mkdir -p /srv/data/minio$n
            podman run -d --name oracle1-minio$n --hostname minio$n --network oracle1 --ip 10.89.9.1$n -v /srv/data/minio$n:/data \
              -e MINIO_ROOT_USER=admin -e MINIO_ROOT_PASSWORD=admin123456 -e MINIO_PROMETHEUS_AUTH_TYPE=public -e MINIO_SITE_REGION=eu-central-1 \
              $(for m in 1 2 3; do echo --add-host minio$m:10.89.9.1$m; done) \
              minio server 'http://minio{1...3}:9000/data' --console-address :9001
          done
        creates: /srv/data
        executable: /bin/bash

    - name: Configure nginx as the load balancer
      ansible.builtin.copy:
        src: balancer.conf
        dest: /etc/nginx/sites-enabled/default
        mode: "0644"

    - name: Restart nginx
      ansible.builtin.service:
        name: nginx
        state: restarted

    - name: Create a user with passwordless sudo
      ansible.builtin.shell:
        cmd: >-
          useradd -m -s /bin/bash ops && install -d -m 700 -o ops -g ops ~ops/.ssh && install -m 600 -o ops -g ops ~/.ssh/authorized_keys ~ops/.ssh/
          && echo 'ops ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/ops
        creates: /home/ops

- name: Create one manually installed cluster and one that imitates another role
  hosts: hand1:hand2:hand3:role1:role2:role3
  gather_facts: false
  tasks:
    - name: Copy the MinIO binary
      ansible.builtin.copy:
        src: "{{ (hostvars.localhost.__minio_release_found.artifacts.server.values() | first).path }}"
        dest: /usr/local/bin/minio
        mode: "0755"

    - name: Set up the drive, user and systemd unit
      ansible.builtin.script:
        cmd: "{{ 'by_hand.sh' if inventory_hostname is match('hand') else 'by_role.sh' }}"
        creates: /etc/systemd/system/minio.service

- name: Create a single server with one folder
  hosts: single
  gather_facts: false
  tasks:
    - name: Copy the MinIO binary
      ansible.builtin.copy:
        src: "{{ (hostvars.localhost.__minio_release_found.artifacts.server.values() | first).path }}"
        dest: /usr/local/bin/minio
        mode: "0755"

    - name: Start the server
      ansible.builtin.shell: # noqa: command-instead-of-module one command stands for the old operator's setup
        cmd: mount -t tmpfs data /srv && systemd-run --unit=minio --setenv=HOME=/root --setenv=MINIO_UPDATE=off /usr/local/bin/minio server /srv/data
        creates: /srv/data
