---
- name: Add features of other distributions to the hosts
  hosts: all
  gather_facts: false
  tasks:
    - name: Add an IPv6 address
      ansible.builtin.shell: # noqa: command-instead-of-module the mount module cannot remount a container's /proc/sys
        cmd: >-
          mount -o remount,rw /proc/sys && sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0 net.ipv6.conf.eth0.disable_ipv6=0
          && ip address replace {{ minio_address }}/64 dev eth0 nodad
      changed_when: true

    - name: Install firewalld, which allows only SSH
      ansible.builtin.apt:
        # Install wireguard-go too: the VPN between the hosts uses it if the test machine's kernel lacks WireGuard.
        name: [firewalld, netbase, wireguard-go]
        update_cache: true
        install_recommends: false

- name: Provide stand-ins for the upstream Prometheus archives
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Build the archives
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/../../tests/archives.py", "{{ minio_release_cache_dir }}"]
      register: __molecule_archives
      changed_when: true

    - name: Record the checksums of the archives
      ansible.builtin.copy:
        content: "{{ __molecule_archives.stdout }}"
        dest: "{{ __molecule_state }}/archives.json"
        mode: "0644"

- name: Give Debian's Alertmanager the templates that the upstream binary embeds
  hosts: minio_monitoring
  gather_facts: false
  tasks:
    - name: Copy the Alertmanager templates
      ansible.builtin.copy:
        src: "{{ minio_release_cache_dir }}/packages/prometheus-alertmanager/usr/share/prometheus"
        dest: /usr/share/
        mode: preserve

- name: Run the shared preparation
  ansible.builtin.import_playbook: ../shared/prepare.yml
