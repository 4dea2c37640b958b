---
# __minio_leaves names the parts that this host gives up (plugins/plugin_utils/_members.py). Objects, samples and backups stay.
- name: leave | Check that this is the host that the cluster had
  oracle1.minio.member_info:
  register: __minio_leaver
  # The end of the run says what such a host still has.
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: leave | Remove the parts
  when: __minio_host_leaves | length > 0
  block:
    - name: leave | Stop and remove a part
      ansible.builtin.include_role:
        name: oracle1.minio.{{ __minio_host_step['role'] }}
        tasks_from: "{{ __minio_host_step.tasks }}"
      loop: "{{ __minio_host_steps | selectattr('part', 'in', __minio_host_leaves) }}"
      loop_control:
        loop_var: __minio_host_step
        label: "{{ __minio_host_step.part }}"

    - name: leave | Put back the nginx configuration that the host had
      oracle1.minio.host_programs:
        names: [nginx]
        state: returned
      when: "'load_balancer' in __minio_host_leaves"

    - name: leave | Close the ports, and remove the record of the members
      ansible.builtin.include_tasks: remove.yml
      when: "'host' in __minio_host_leaves"

- name: leave | Note that the host is done
  ansible.builtin.set_fact:
    __minio_has_left: true
  when: __minio_leaver.member is defined
