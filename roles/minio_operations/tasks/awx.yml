---
- name: awx | Require the collection awx.awx
  ansible.builtin.assert:
    that: lookup('community.general.collection_version', 'awx.awx') is not none
    quiet: true
    fail_msg: >-
      Nothing was created. This playbook needs the collection awx.awx. Install it:
      ansible-galaxy collection install 'awx.awx:>=24.0.0' -p ~/.ansible/collections

- name: awx | Require minio_awx_project_url
  ansible.builtin.assert:
    that: minio_awx_project_url | length > 0
    quiet: true
    fail_msg: >-
      Nothing was created. Set the URL of the Git repository that contains this collection's playbooks and your inventory:
      -e minio_awx_project_url=https://git.example.com/minio.git

- name: awx | Query the AWX API
  block:
    - name: awx | Look up this cluster's existing AWX objects
      ansible.builtin.set_fact:
        # The lookups are not limited to our AWX organisation, so that they also find objects of the same name in another organisation.
        __minio_awx_found:
          organizations: "{{ query('awx.awx.controller_api', 'organizations', query_params={'name': minio_awx_organization}) }}"
          projects: "{{ query('awx.awx.controller_api', 'projects', query_params={'name': __minio_awx_name}) }}"
          inventories: "{{ query('awx.awx.controller_api', 'inventories', query_params={'name': __minio_awx_name}) }}"
          sources: "{{ query('awx.awx.controller_api', 'inventory_sources', query_params={'name': __minio_awx_name}) }}"
          hosts: "{{ query('awx.awx.controller_api', 'hosts', query_params={'inventory__name': __minio_awx_name}) }}"
          credentials: "{{ query('awx.awx.controller_api', 'credentials', query_params={'name__in': __minio_awx_credentials | join(',')}) }}"
          vaults: >-
            {{ query('awx.awx.controller_api', 'credentials', query_params={'name': minio_awx_vault_credential}) if minio_awx_vault_credential else [] }}
          environments: "{{ query('awx.awx.controller_api', 'execution_environments', query_params={'name': __minio_awx_name}) }}"
          groups: "{{ query('awx.awx.controller_api', 'instance_groups', query_params={'name__in': __minio_awx_name ~ ',default'}) }}"
          notifications: "{{ query('awx.awx.controller_api', 'notification_templates', query_params={'name': __minio_awx_name}) }}"
          templates: >-
            {{ query('awx.awx.controller_api', 'unified_job_templates', query_params={'name__startswith': __minio_awx_name ~ ' - '}, return_all=true) }}
          settings: "{{ {} if minio_awx_image else query('awx.awx.controller_api', 'settings/system') | first }}"
          jobs: "{{ query('awx.awx.controller_api', 'unified_jobs', query_params={'order_by': '-id', 'page_size': 1}, return_ids=true) }}"
  rescue:
    - name: awx | Report the API error
      ansible.builtin.fail:
        msg: >-
          {{ ansible_failed_result.msg }}
          Check CONTROLLER_HOST and CONTROLLER_OAUTH_TOKEN. For Ansible Automation Platform 2.5 or later, also
          export CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX=/api/controller/

- name: awx | Validate the AWX settings
  ansible.builtin.assert:
    that: __minio_awx_problems | length == 0
    quiet: true
    fail_msg: "{{ (['Nothing was created. Fix these problems first:'] + __minio_awx_problems) | join('\n- ') }}"
  vars:
    __minio_awx_problems: >-
      {{ minio_awx_secrets | oracle1.minio.awx_problems(__minio_awx_inventory, minio_awx_organization,
      __minio_awx_found.projects + __minio_awx_found.inventories + __minio_awx_found.credentials + __minio_awx_found.notifications)
      + __minio_awx_found | oracle1.minio.awx_job_problems(__minio_awx_name, __minio_awx_given) }}

- name: awx | Report missing objects in check mode
  # In check mode, only list the missing objects. The awx.awx modules would fail on a reference to an object that does not exist yet.
  ansible.builtin.debug:
    msg: "Missing in AWX: {{ __minio_awx_missing | join(', ') }}. A run without --check creates them and the objects that depend on them."
  changed_when: true
  when: __minio_awx_first_check

# Imports would need awx.awx before the first task runs.
- name: awx | Set up AWX
  when: not __minio_awx_first_check
  block:
    - name: awx | Create the project and the inventory
      ansible.builtin.include_tasks: awx/project.yml

    - name: awx | Create the credentials
      ansible.builtin.include_tasks: awx/credentials.yml

    - name: awx | Create the job templates
      ansible.builtin.include_tasks: awx/jobs.yml

    - name: awx | Create the workflow
      ansible.builtin.include_tasks: awx/workflow.yml
