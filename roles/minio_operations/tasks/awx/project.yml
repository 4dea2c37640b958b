---
- name: awx | project | Create the organisation
  awx.awx.organization:
    name: "{{ minio_awx_organization }}"

- name: awx | project | Create the execution environment
  awx.awx.execution_environment:
    name: "{{ __minio_awx_name }}"
    image: "{{ minio_awx_image }}"
    organization: "{{ minio_awx_organization }}"
    credential: "{{ minio_awx_image_credential or omit }}"
  when: minio_awx_image | length > 0

- name: awx | project | Import the repository into AWX
  block:
    - name: awx | project | Create and fetch the project
      awx.awx.project:
        name: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        scm_type: git
        scm_url: "{{ minio_awx_project_url }}"
        scm_branch: "{{ minio_awx_project_branch }}"
        credential: "{{ minio_awx_project_credential or omit }}"
        scm_update_on_launch: true
        # Sync now: AWX accepts only playbooks that it found in the last project sync.
        update_project: "{{ not ansible_check_mode }}"
        default_environment: "{{ __minio_awx_name if minio_awx_image else omit }}"

    - name: awx | project | Create the inventory
      awx.awx.inventory:
        name: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        kind: ""

    - name: awx | project | Point jobs at the inventory's files
      # The inventory plugin awx_project reads this group. Inventory syncs do not delete it.
      awx.awx.group:
        name: awx_project
        description: Jobs read hosts and variables from this path in the project, not from this inventory.
        inventory: "{{ __minio_awx_name }}"
        variables: {minio_awx_inventory: "{{ __minio_awx_inventory }}"}

    - name: awx | project | Update the inventory from the project
      awx.awx.inventory_source:
        name: "{{ __minio_awx_name }}"
        inventory: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        source: scm
        source_project: "{{ __minio_awx_name }}"
        source_path: "{{ __minio_awx_inventory }}"
        overwrite: true
        overwrite_vars: true
        update_on_launch: true

    - name: awx | project | Sync the inventory
      # Fail now if AWX cannot read the inventory. Otherwise every job would fail later.
      awx.awx.inventory_source_update:
        name: "{{ __minio_awx_name }}"
        inventory: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        wait: true
      changed_when: false
      when: not ansible_check_mode
  rescue:
    - name: awx | project | Report the error from the AWX job log
      ansible.builtin.fail:
        msg: "{{ [ansible_failed_result.msg] + __minio_awx_said + __minio_awx_remedy }}"
      vars:
        # The latest failed sync of this run. Filter by status, because AWX follows an inventory sync with a project sync that succeeds.
        __minio_awx_last: >-
          {{ query('awx.awx.controller_api', 'unified_jobs', query_params={'unified_job_template__name': __minio_awx_name, 'status': 'failed',
          'id__gt': __minio_awx_found.jobs | first | default(0), 'order_by': '-id', 'page_size': 1}) | first | default({}) }}
        __minio_awx_said: >-
          {{ [] if not __minio_awx_last else
          (query('awx.awx.controller_api', __minio_awx_last.related.stdout, query_params={'format': 'json'})[0].content
          | regex_replace('\x1b\[[0-9;]*m', '')).splitlines() | select('search', '(?i)error|fatal|fail|decrypt') }}
        __minio_awx_remedy: >-
          {{ ['AWX installs requirements.yml from Ansible Galaxy whenever it fetches the project. If it cannot reach Galaxy, remove the credential
          Ansible Galaxy from the organisation in AWX. Your execution environment already contains these collections.']
          if __minio_awx_said | select('search', '(?i)galaxy')
          else ['AWX imports the inventory without a vault password. Move encrypted files out of group_vars and host_vars (docs/awx.md).']
          if __minio_awx_said | select('search', '(?i)vault secret') else [] }}
