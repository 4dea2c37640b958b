---
- name: credentials | Check that the requested credential exists
  ansible.builtin.assert:
    that: __minio_configure_logins[minio_credentials] | default('') | length > 0 or minio_credentials in __minio_configure_accounts
    quiet: true
    fail_msg: >-
      {{ 'Clients need no CA certificate: minio_tls_source is ' ~ minio_tls_source ~ ', and minio_tls_ca_file is empty.' if minio_credentials == 'ca'
      else 'There is no account ' ~ minio_credentials ~ '. Choose one of these with -e minio_credentials=...: '
      ~ (__minio_configure_logins | list + __minio_configure_accounts | list) | join(', ') }}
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
    mode: "{{ '0644' if minio_credentials == 'ca' else '0600' }}"
  no_log: true
  diff: false
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_credentials_file | length > 0

- name: credentials | Show the credentials
  # Printing the secret is the purpose of this playbook, so there is no no_log.
  ansible.builtin.debug:
    msg: "{{ __minio_configure_credential }}"
  run_once: true
  when:
    - minio_credentials_file | length == 0
    - minio_credentials_dir is falsy
