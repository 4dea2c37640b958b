---
- name: Prepare the containers
  hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Wait until systemd has booted  # noqa: command-instead-of-module (no module reports the state of the system)
      ansible.builtin.command: systemctl is-system-running --wait
      register: __molecule_system
      # The boot empties /tmp, where the module is unpacked. A module that crashes returns no stdout.
      until: __molecule_system.stdout | default('') in ['running', 'degraded']
      retries: 30
      delay: 1
      failed_when: __molecule_system.stdout | default('') not in ['running', 'degraded']
      changed_when: false

    - name: Install what the tests need and a public image may lack
      when: __molecule_is_public
      block:
        - name: Detect the distribution
          ansible.builtin.setup:
            gather_subset: [min]

        - name: Install curl, ps and sshd
          ansible.builtin.package:
            name: "{{ ['openssh-server'] + (['curl', 'procps'] if ansible_facts.os_family == 'Debian' else ['procps-ng']) }}"
            update_cache: true

        - name: Start sshd, which the firewall must not block
          ansible.builtin.systemd_service:
            name: "{{ 'ssh' if ansible_facts.os_family == 'Debian' else 'sshd' }}"
            state: started

- name: Serve stand-in Grafana packages
  ansible.builtin.import_playbook: ../shared/grafana.yml

- name: Provide stand-ins for the upstream Prometheus archives
  ansible.builtin.import_playbook: ../shared/archives.yml
