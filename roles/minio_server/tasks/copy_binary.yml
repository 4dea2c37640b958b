---
- name: copy_binary | Download or build the release if no node has it
  ansible.builtin.include_tasks: release.yml
  vars:
    __minio_release_components: [server]
  when: __minio.server.majority.holders | length == 0

- name: copy_binary | Copy the binary
  when: __minio.server.lacks_binary
  block:
    - name: copy_binary | Fetch the binary from a node that has it
      ansible.builtin.fetch:
        src: "{{ __minio.server.binary }}"
        dest: "{{ __minio_server_fetched }}"
        flat: true
      delegate_to: "{{ __minio.server.majority.holders | first | default(inventory_hostname) }}"
      # Turn become off. With become, the module fetch would transfer the whole MinIO binary as base64 in its result.
      vars:
        ansible_become: false
      throttle: 1
      when: __minio.server.majority.holders | length > 0

    - name: copy_binary | Show which binary would be copied
      # Only report the copy in check mode, because the source file and the target directory might not exist yet.
      ansible.builtin.debug:
        msg: "{{ __minio.server.binary }} would be copied"
      changed_when: true
      when: ansible_check_mode
      register: __minio_server_copy

    - name: copy_binary | Create the release's directory
      ansible.builtin.file:
        path: "{{ __minio.server.release_dir }}"
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: copy_binary | Copy the binary
      ansible.builtin.copy:
        src: "{{ __minio_server_fetched if __minio.server.majority.holders else __minio.server.artifact.path }}"
        dest: "{{ __minio.server.binary }}"
        owner: root
        group: root
        mode: "0755"
        # The SELinux type bin_t allows systemd to execute the binary.
        setype: bin_t
      when: not ansible_check_mode

- name: copy_binary | Store the checksum of the binary
  ansible.builtin.copy:
    content: "{{ __minio.server.checksum }}\n"
    dest: "{{ __minio.server.binary }}.sha256"
    owner: root
    group: root
    mode: "0644"
  when: not (ansible_check_mode and __minio.server.lacks_binary)

- name: copy_binary | Limit the number of installed releases
  when: not ansible_check_mode
  block:
    - name: copy_binary | List the installed releases
      ansible.builtin.find:
        paths: "{{ __minio_server_install_dir }}"
        patterns: minio.sha256
        recurse: true
        depth: 2
      register: __minio_server_installed

    - name: copy_binary | Read which release is in use
      oracle1.minio.server_info:
      register: __minio_server_in_use
      when: __minio_server_installed.files | oracle1.minio.server_old_releases(__minio.server.release_dir, {}) | length > 0

    - name: copy_binary | Delete old releases
      ansible.builtin.file:
        path: "{{ __minio_server_old }}"
        state: absent
      loop: "{{ __minio_server_installed.files | oracle1.minio.server_old_releases(__minio.server.release_dir, __minio_server_in_use) }}"
      loop_control:
        loop_var: __minio_server_old
        label: "{{ __minio_server_old }}"
