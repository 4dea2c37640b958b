---
- name: adopt | Require minio_adopt_endpoint and minio_adopt_into
  ansible.builtin.assert:
    that:
      - minio_adopt_endpoint | length > 0
      - minio_adopt_into | length > 0
    quiet: true
    fail_msg: >-
      The existing cluster cannot be imported, because a variable is missing. Set the cluster's S3 endpoint
      (-e minio_adopt_endpoint=http://old.example.com:9000) and a new folder for its inventory (-e minio_adopt_into=inventories/adopted).
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: adopt | Find running MinIO servers
  oracle1.minio.running_servers_info:
  register: __minio_adopt_found
  # The result contains the root credentials.
  no_log: true

- name: adopt | Derive the inventory from the servers
  ansible.builtin.import_tasks: adopt/derive.yml

- name: adopt | Read the cluster from the controller
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars: &controller
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    __minio_adopt_version: "{{ __minio_adopt_state.info.versions | max }}"
  module_defaults:
    group/oracle1.minio.minio:
      endpoint: "{{ minio_adopt_endpoint }}"
      access_key: "{{ __minio_adopted.root_user }}"
      secret_key: "{{ __minio_adopted.root_password }}"
      ca_path: "{{ __minio_adopt_ca_file or omit }}"
      proxy_command: "{{ minio_api_proxy_command }}"
  block:
    - name: adopt | Read the cluster's release
      oracle1.minio.cluster_info:
        gather: [cluster, optional_apis]
      register: __minio_adopt_state

    - name: adopt | Reject a cluster that is newer than minio_release
      ansible.builtin.assert:
        that: __minio_adopt_version <= __minio_adopt_release.version
        quiet: true
        fail_msg: >-
          Nothing was written. The cluster runs {{ __minio_adopt_version }}, which is newer than minio_release ({{ minio_release }}), and an older server
          may not read the cluster's data. Define the cluster's release in minio_release_extra (docs/other_builds.md),
          and select it with -e minio_release=...
      vars:
        __minio_adopt_release: >-
          {{ __minio.release.catalogue | selectattr('component', 'eq', 'server') | selectattr('release', 'eq', minio_release) | last }}

    - name: adopt | Read the cluster's buckets, policies and accounts
      oracle1.minio.manifest_info:
      register: __minio_adopt_cluster

- name: adopt | Add the cluster's settings to the inventory
  ansible.builtin.import_tasks: adopt/derive.yml

- name: adopt | Write the inventory on the controller
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars: *controller
  block:
    - name: adopt | Create the inventory's folders
      ansible.builtin.file:
        path: "{{ minio_adopt_into | expanduser | realpath }}/group_vars/all"
        state: directory
        mode: "0755"

    - name: adopt | Write the inventory's files
      # force: false, so that a second run does not overwrite the user's edits.
      ansible.builtin.template:
        src: adopt/{{ __minio_adopt_file | basename }}.j2
        dest: "{{ minio_adopt_into | expanduser | realpath }}/{{ __minio_adopt_file }}"
        mode: "{{ '0600' if __minio_adopt_file is search('vault') else '0644' }}"
        force: false
      loop: [hosts.yml, group_vars/all/main.yml, group_vars/all/vault.yml, group_vars/all/manifest.yml]
      loop_control:
        loop_var: __minio_adopt_file
        label: "{{ __minio_adopt_file }}"
      no_log: "{{ __minio_adopt_file is search('vault') }}"
      diff: false
      register: __minio_adopt_written

    - name: adopt | Say that an existing manifest was kept
      ansible.builtin.debug:
        msg: "{{ minio_adopt_into }}/group_vars/all/manifest.yml was kept, and may be outdated. To renew it, delete it and run adopt.yml again."
      when: __minio_adopt_written.results[-1] is not changed

    - name: adopt | Show who will notice a change
      ansible.builtin.debug:
        msg: >-
          {{ __minio_adopted.notices
          + ([__minio_adopt_clients[minio_adopt_endpoint | urlsplit('scheme')]] if __minio_adopt_hosts else []) }}
      vars:
        __minio_adopt_clients:
          http: "all clients of {{ minio_adopt_endpoint }}: plain HTTP gets 400 at the new address; use HTTPS, or set minio_tls_source: none"
          https: "all clients of {{ minio_adopt_endpoint }}: they need the new address and its CA"

    - name: adopt | Show the next steps
      ansible.builtin.debug:
        msg:
          - "{{ minio_adopt_into }} describes {{ __minio_adopted.nodes | length }} nodes and {{ __minio_adopt_cluster.manifest.buckets | length }} buckets."
          - "The servers run {{ __minio_adopt_version }}. The playbooks install {{ minio_release }}."
          - "1. Review main.yml{{ ', especially the drive labels of the new hosts' if __minio_adopt_hosts else '' }}"
          - "2. ansible-vault encrypt {{ minio_adopt_into }}/group_vars/all/vault.yml"
          - "3. ansible-playbook oracle1.minio.{{ __minio_adopt_next }} -i {{ minio_adopt_into }}{{ __minio_adopt_plain }}"
      vars:
        __minio_adopt_plain: >-
          {{ '   # after you have given the old cluster TLS, or with -e minio_move_plain_text=true'
          if __minio_adopted.live_only and minio_adopt_endpoint is match('http://') else '' }}
        __minio_adopt_next: >-
          {{ 'move_live -e minio_move_old_endpoint=' ~ minio_adopt_endpoint if __minio_adopted.live_only
          else 'move' if __minio_adopt_hosts else 'site --check --diff' }}
