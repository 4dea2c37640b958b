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
        # Sync the project from Git now, because a job template can use only playbooks that AWX found in the last sync.
        update_project: "{{ not ansible_check_mode }}"
        default_environment: "{{ __minio_awx_name if minio_awx_image else omit }}"

    - name: awx | project | Create the inventory
      awx.awx.inventory:
        name: "{{ __minio_awx_name }}"
        organization: "{{ minio_awx_organization }}"
        kind: ""

    - name: awx | project | Point jobs at the inventory's files
      # This group exists only to carry a variable: the inventory's path, which our inventory plugin awx_project reads.
      # Inventory syncs do not delete the group.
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
        msg: "{{ [ansible_failed_result.msg] + __minio_awx_log | oracle1.minio.awx_sync_errors }}"
      vars:
        # This run's newest failed sync job in AWX. Filter by status, because AWX follows a failed
        # inventory sync with a project sync that succeeds.
        __minio_awx_last: >-
          {{ query('awx.awx.controller_api', 'unified_jobs', query_params={'unified_job_template__name': __minio_awx_name, 'status': 'failed',
          'id__gt': __minio_awx_found.jobs | first | default(0), 'order_by': '-id', 'page_size': 1}) | first | default({}) }}
        __minio_awx_log: >-
          {{ query('awx.awx.controller_api', __minio_awx_last.related.stdout, query_params={'format': 'json'})[0].content if __minio_awx_last else '' }}
