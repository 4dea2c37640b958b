---
# Writes archives.json, which a scenario's vars.yml reads into __minio_prometheus_archives. That variable overrides the role's own list
# and cannot fall back on it, so the file gets that list if __molecule_needs_archives is false.
- name: Provide stand-ins for the upstream Prometheus archives
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Build the archives
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - tests.support.collection.archives
          - "{{ __molecule_cache if __molecule_needs_archives else '--upstream' }}"
        chdir: "{{ playbook_dir }}/../.."
      register: __molecule_archives
      changed_when: true

    - name: Record the checksums of the archives
      ansible.builtin.copy:
        content: "{{ __molecule_archives.stdout }}"
        dest: "{{ __molecule_state }}/archives.json"
        mode: "0644"

- name: Give Debian's Alertmanager the templates that the upstream binary embeds
  hosts: minio_monitoring
  become: true
  gather_facts: false
  tasks:
    - name: Copy the Alertmanager templates
      ansible.builtin.copy:
        src: "{{ __molecule_cache }}/packages/prometheus-alertmanager/usr/share/prometheus"
        dest: /usr/share/
        mode: "0644"
        directory_mode: "0755"
      when: __molecule_needs_archives
