---
- name: awx | credentials | Create a credential type for each secret
  # One credential type per secret, because AWX does not allow changing the fields of a credential type that is in use.
  awx.awx.credential_type:
    name: MinIO variable {{ __minio_awx_secret }}
    kind: cloud
    inputs: "{{ ([__minio_awx_secret] | oracle1.minio.awx_credential_type).inputs }}"
    injectors: "{{ ([__minio_awx_secret] | oracle1.minio.awx_credential_type).injectors }}"
  loop: "{{ minio_awx_secrets | list }}"
  loop_control:
    loop_var: __minio_awx_secret
    label: "{{ __minio_awx_secret }}"

- name: awx | credentials | Store the secrets
  # AWX never returns stored secrets, so update_secrets: true reports a change on every run.
  awx.awx.credential:
    name: "{{ __minio_awx_name }} {{ __minio_awx_secret }}"
    organization: "{{ minio_awx_organization }}"
    credential_type: MinIO variable {{ __minio_awx_secret }}
    inputs: "{{ {__minio_awx_secret: minio_awx_secrets[__minio_awx_secret] | string} }}"
    update_secrets: "{{ minio_awx_update_secrets | bool }}"
  loop: "{{ minio_awx_secrets | list }}"
  loop_control:
    loop_var: __minio_awx_secret
    label: "{{ __minio_awx_secret }}"

- name: awx | credentials | Store the SSH key
  awx.awx.credential:
    name: "{{ __minio_awx_name }} SSH"
    organization: "{{ minio_awx_organization }}"
    credential_type: Machine
    inputs: "{{ __minio_awx_ssh | oracle1.minio.awx_inputs(__minio_awx_ssh_known, minio_awx_update_secrets | bool) }}"
    update_secrets: "{{ minio_awx_update_secrets | bool }}"
  when: minio_awx_ssh_key_file | length > 0
  vars:
    # The inputs that the SSH credential already has in AWX. They are kept, because users might have added some, such as a become password.
    __minio_awx_ssh_known: >-
      {{ __minio_awx_found.credentials | selectattr('name', 'eq', __minio_awx_name ~ ' SSH') | map(attribute='inputs') | first | default({}) }}
    __minio_awx_ssh:
      username: "{{ hostvars[groups['minio_server'][0]].ansible_user | default('root') }}"
      ssh_key_data: >-
        {{ lookup('ansible.builtin.file', minio_awx_ssh_key_file | realpath if minio_awx_ssh_key_file is file else minio_awx_ssh_key_file, rstrip=false) }}

- name: awx | credentials | Configure notifications
  when: minio_awx_notification | length > 0
  block:
    - name: awx | credentials | Create the notification template
      awx.awx.notification_template:
        name: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        notification_type: "{{ minio_awx_notification.type }}"
        # Omit an unchanged configuration: the module always reports a change if the configuration contains a secret.
        notification_configuration: "{{ omit if __minio_awx_notice == __minio_awx_notice_known else __minio_awx_notice }}"
      no_log: true
      vars:
        __minio_awx_notice_known: >-
          {{ __minio_awx_found.notifications | selectattr('notification_type', 'eq', minio_awx_notification.type)
          | map(attribute='notification_configuration') | first | default({}) }}
        __minio_awx_notice: >-
          {{ minio_awx_notification.configuration | oracle1.minio.awx_inputs(__minio_awx_notice_known, minio_awx_update_secrets | bool) }}
  rescue:
    - name: awx | credentials | Report the rejected notification settings
      ansible.builtin.fail:
        msg: "minio_awx_notification: {{ ansible_failed_result.msg }}"
