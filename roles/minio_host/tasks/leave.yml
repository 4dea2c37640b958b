---
# Uninstalls the components in __minio_leaves (load balancer, monitoring and so on) from a host that left an inventory group. Objects, metrics and backups stay.
- name: leave | Read the member record to confirm the host's identity
  oracle1.minio.member_info:
  register: __minio_leaver
  # Continue if the host is unreachable. The end of the run then lists the services that are still installed on it.
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: leave | Remove the services that the host no longer needs
  when: __minio_host_leaves | length > 0
  block:
    - name: leave | Stop and remove each service
      ansible.builtin.include_role:
        name: oracle1.minio.{{ __minio_host_step['role'] }}
        tasks_from: "{{ __minio_host_step.tasks }}"
      loop: "{{ __minio_host_steps | selectattr('part', 'in', __minio_host_leaves) }}"
      loop_control:
        loop_var: __minio_host_step
        label: "{{ __minio_host_step.part }}"

    - name: leave | Restore the host's original nginx configuration
      oracle1.minio.host_programs:
        names: [nginx]
        state: returned
      when: "'load_balancer' in __minio_host_leaves"

    - name: leave | Close the ports and remove the member record
      ansible.builtin.include_tasks: remove.yml
      when: "'host' in __minio_host_leaves"

- name: leave | Record that the removal is complete
  ansible.builtin.set_fact:
    __minio_has_left: true
  when: __minio_leaver.member is defined
