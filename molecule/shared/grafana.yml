---
# The monitoring host serves its own package repository with a mock Grafana, so the tests need no internet access.
- name: Serve stand-in Grafana packages
  hosts: minio_monitoring
  become: true
  gather_facts: false
  tasks:
    - name: Look for the RPM repository that the Rocky look-alikes have
      ansible.builtin.stat:
        path: /srv/grafana/repodata
      register: __molecule_rpms

    - name: Provide an apt repository
      when: not __molecule_rpms.stat.exists
      block:
        - name: Build a signed apt repository
          ansible.builtin.command:
            argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/../../tests/grafana/repository.py", "{{ __molecule_packages }}"]
          delegate_to: localhost
          become: false
          throttle: 1
          changed_when: true

        - name: Unpack the repository
          ansible.builtin.unarchive:
            src: "{{ __molecule_packages }}"
            dest: /srv

    # Tests look for leftover units that have "grafana" in their name.
    - name: Install a web server for the repository
      ansible.builtin.copy:
        dest: /etc/systemd/system/stand-in-packages.service
        content: |
          [Service]
          ExecStart=/usr/bin/env python3 -m http.server 8099 --bind 127.0.0.1 --directory /srv/grafana

          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    - name: Serve the repository, also after a reboot
      ansible.builtin.systemd_service:
        name: stand-in-packages
        state: started
        enabled: true
  vars:
    __molecule_packages: "{{ __molecule_state }}/grafana.tar"
