---
- name: credentials | Check that the requested credentials exist
  ansible.builtin.assert:
    that: __minio_configure_selected.problems | length == 0
    quiet: true
    fail_msg: "{{ __minio_configure_selected.problems | join('. ') }}"
    success_msg: Each name in minio_credentials is a credential
  run_once: true

- name: credentials | Write the folder for S3 clients
  run_once: true
  when: minio_credentials_dir is truthy
  block:
    - name: credentials | Validate the folder's settings
      ansible.builtin.assert:
        that: __minio_configure_folder.problems | length == 0
        quiet: true
        fail_msg: "{{ __minio_configure_folder.problems | join('; ') }}"
        success_msg: The settings for the folder minio_credentials_dir are valid

    - name: credentials | Write the folder's files
      oracle1.minio.host:
        files: "{{ __minio_configure_folder.files }}"
      delegate_to: localhost
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: credentials | Write the credentials to a file
  ansible.builtin.copy:
    content: "{{ __minio_configure_credential if __minio_configure_credential is string else __minio_configure_credential | to_nice_json ~ '\n' }}"
    dest: "{{ minio_credentials_file | expanduser | realpath }}"
    # The CA certificate is public, and applications that run as other users must read it.
    mode: "{{ '0644' if __minio_configure_requested == ['ca'] else '0600' }}"
  no_log: true
  diff: false
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_credentials_file | length > 0

- name: credentials | Show the credentials, or whose were written
  # Printing the secret is the purpose of this playbook, so there is no no_log.
  ansible.builtin.debug:
    msg: "{{ __minio_configure_places | map('regex_replace', '^', 'Credentials: ') or __minio_configure_credential }}"
  run_once: true
