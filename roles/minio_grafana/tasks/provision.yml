---
# Grafana reads admin_password only at its first start, so a changed password needs a reset. The password file is updated after
# the reset, so the next run repeats an interrupted one.
- name: provision | Change the admin password
  when:
    - minio_grafana_install | bool
    - __minio_grafana_is_installed
    - __minio_grafana_checksums.get(__minio_grafana_password_file) != minio_grafana_admin_password | string | hash('sha256')
  block:
    # On its own, this role runs no preflight, which would do this.
    - name: provision | Remove the digest of the deployed variables
      oracle1.minio.host:
        files: "{{ __minio_undeployed }}"
      changed_when: false
      diff: false

    - name: provision | Reset the admin password
      ansible.builtin.command:
        argv: [runuser, -u, grafana, --, "{{ __minio_grafana_binary }}", cli, admin, reset-admin-password, --password-from-stdin]
        stdin: "{{ minio_grafana_admin_password }}"
        # Grafana crashes in a directory that its user cannot enter, such as the SSH user's home.
        chdir: "{{ __minio_grafana_account.home }}"
      no_log: true
      changed_when: true
      register: __minio_grafana_reset

    # Grafana also exits with 0 if it has changed nothing.
    - name: provision | Check that Grafana has changed the password
      ansible.builtin.assert:
        that: "'Admin password changed successfully' in __minio_grafana_reset.stdout"
        quiet: true
        fail_msg: >-
          Grafana has not taken minio_grafana_admin_password, because its user with the ID 1 is missing or is no server admin.
          Make that user a server admin again. If it is deleted, set the password of your admin in Grafana, and
          write it into {{ __minio_grafana_password_file }}, without a line break
      when: __minio_grafana_reset is not skipped

# Runs before the package is installed, so that Grafana finds these files at its first start.
- name: provision | Create Grafana's user, data source and dashboards
  oracle1.minio.host:
    groups: ["{{ minio_grafana_group }}"]
    users: "{{ [__minio_grafana_account] if minio_grafana_install | bool and __minio.tls else [] }}"
    owner: root
    group: "{{ minio_grafana_group }}"
    files: "{{ __minio_grafana_files | flatten }}"
