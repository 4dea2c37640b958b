---
- name: awx | jobs | Create an instance group that serializes jobs that change the cluster
  # If AWX's instance group `default` is a container group, copy its pod settings. Otherwise assign
  # one AWX instance to the new group.
  awx.awx.instance_group:
    name: "{{ __minio_awx_name }}"
    max_concurrent_jobs: 1
    is_container_group: "{{ __minio_awx_pods | length > 0 }}"
    pod_spec_override: "{{ __minio_awx_pods.pod_spec_override | default(omit, true) }}"
    credential: "{{ __minio_awx_pods.credential | default(omit, true) }}"
    policy_instance_minimum: "{{ omit if __minio_awx_pods else 1 }}"
  # Create the instance group only if it is missing, so that limits changed in AWX are kept.
  when: __minio_awx_name not in __minio_awx_found.groups | map(attribute='name')

- name: awx | jobs | Create the job templates
  awx.awx.job_template:
    name: "{{ __minio_awx_name }} - {{ __minio_awx_template.name }}"
    description: "{{ __minio_awx_template.about }}"
    organization: "{{ minio_awx_organization }}"
    project: "{{ __minio_awx_name }}"
    inventory: "{{ __minio_awx_name }}"
    playbook: playbooks/{{ __minio_awx_template.playbook }}.yml
    job_type: "{{ __minio_awx_template.type | default('run') }}"
    ask_job_type_on_launch: "{{ __minio_awx_template.dry_run | default(false) }}"
    ask_limit_on_launch: "{{ __minio_awx_template.limit | default(false) }}"
    diff_mode: "{{ __minio_awx_template.type | default('run') == 'check' }}"
    credentials: "{{ __minio_awx_credentials + [minio_awx_vault_credential] | select }}"
    # Jobs that change the cluster use an instance group that runs one job at a time. They are not sliced: a slice would see only some of the nodes.
    instance_groups: "{{ [__minio_awx_name] if __minio_awx_template.name in __minio_awx_serialized else omit }}"
    prevent_instance_group_fallback: "{{ __minio_awx_template.name in __minio_awx_serialized }}"
    allow_simultaneous: false
    job_slice_count: 1
    survey_enabled: "{{ __minio_awx_template.survey is defined }}"
    survey_spec: "{{ __minio_awx_template.survey | oracle1.minio.awx_survey if __minio_awx_template.survey is defined else omit }}"
    notification_templates_error: "{{ __minio_awx_notifications }}"
  loop: "{{ __minio_awx_templates }}"
  loop_control:
    loop_var: __minio_awx_template
    label: "{{ __minio_awx_template.name }}"

- name: awx | jobs | Create the schedules
  awx.awx.schedule:
    name: "{{ __minio_awx_name }} - {{ __minio_awx_schedule.name }}"
    unified_job_template: "{{ __minio_awx_name }} - {{ __minio_awx_schedule.template }}"
    organization: "{{ minio_awx_organization }}"
    rrule: "{{ __minio_awx_schedule.rrule }}"
  loop: "{{ __minio_awx_schedules }}"
  loop_control:
    loop_var: __minio_awx_schedule
    label: "{{ __minio_awx_schedule.name }}"
