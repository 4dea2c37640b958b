---
- name: drives | check_repairs | List the objects that cannot be repaired
  oracle1.minio.redundancy_info:
    endpoint: "{{ inventory_hostname | oracle1.minio.url(__minio.scheme, minio_server_api_port) }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    drives: "{{ minio_server_drives | map(attribute='path') | list }}"
    access_key: "{{ __minio_administrator.access_key | default(omit) }}"
    secret_key: "{{ __minio_administrator.secret_key | default(omit) }}"
  register: __minio_topology_repairs

- name: drives | check_repairs | Fail if a node does not list them
  ansible.builtin.fail:
    msg: >-
      The old drive was not unmounted. {{ inventory_hostname }} did not say whether an object needs it
      ({{ __minio_topology_repairs.damage.unanswered | first }}). Run replace_drive.yml again when verify.yml passes.
  when: __minio_topology_repairs.damage.unanswered | default([]) | length > 0

# Failed repairs do not block a restart. But their objects may not survive the removal of another drive.
- name: drives | check_repairs | Fail if an object needs the drive because its repair on another drive fails
  ansible.builtin.fail:
    msg: >-
      The old drive was not unmounted. {{ item.bucket }}/{{ item.object }} lacks redundancy, because its repair fails on
      {{ item.drives | join(', ') or 'a drive' }}: {{ item.reason }}. Fix or replace that drive first.
  loop: "{{ __minio_topology_repairs.damage.failures | default([], true) }}"
  loop_control:
    label: "{{ item.bucket }}/{{ item.object }}"
  vars:
    __minio_topology_drive_url: "{{ minio_topology_host | oracle1.minio.url(__minio.scheme, minio_server_api_port) }}{{ minio_topology_drive }}"
  when:
    - not item.lost
    # A single node names its drives by path.
    - item.drives not in [[__minio_topology_drive_url], [minio_topology_drive]]
