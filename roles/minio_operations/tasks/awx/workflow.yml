---
- name: awx | workflow | Create the workflow for upgrades
  awx.awx.workflow_job_template:
    name: "{{ __minio_awx_name }} - Upgrade with approval"
    organization: "{{ minio_awx_organization }}"
    inventory: "{{ __minio_awx_name }}"
    allow_simultaneous: false
    survey_enabled: true
    survey_spec: "{{ (__minio_awx_templates | selectattr('name', 'eq', 'Upgrade') | first).survey | oracle1.minio.awx_survey }}"
    notification_templates_error: "{{ __minio_awx_notifications }}"
    notification_templates_approvals: "{{ __minio_awx_notifications }}"

- name: awx | workflow | Create the workflow nodes
  awx.awx.workflow_job_template_node:
    identifier: "{{ __minio_awx_step.name }}"
    workflow_job_template: "{{ __minio_awx_name }} - Upgrade with approval"
    organization: "{{ minio_awx_organization }}"
    lookup_organization: "{{ minio_awx_organization }}"
    unified_job_template: "{{ __minio_awx_name ~ ' - ' ~ __minio_awx_step.template if __minio_awx_step.template is defined else omit }}"
    job_type: "{{ __minio_awx_step.type | default(omit) }}"
    approval_node: "{{ {'name': __minio_awx_step.approval} if __minio_awx_step.approval is defined else omit }}"
  loop: "{{ __minio_awx_steps }}"
  loop_control:
    loop_var: __minio_awx_step
    label: "{{ __minio_awx_step.name }}"

- name: awx | workflow | Link the workflow nodes
  # Linking needs its own task, after all workflow nodes exist: the module cannot find an approval
  # node's successors in the call that creates that node.
  awx.awx.workflow_job_template_node:
    identifier: "{{ __minio_awx_step.name }}"
    workflow_job_template: "{{ __minio_awx_name }} - Upgrade with approval"
    organization: "{{ minio_awx_organization }}"
    success_nodes: "{{ __minio_awx_step.success | default([]) }}"
    failure_nodes: "{{ __minio_awx_step.failure | default([]) }}"
  loop: "{{ __minio_awx_steps }}"
  loop_control:
    loop_var: __minio_awx_step
    label: "{{ __minio_awx_step.name }}"
