DOCUMENTATION:
  name: drive_identity
  short_description: Internal. Look up the expected UUID of a drive
  version_added: 1.0.0
  deprecated:
    removed_in: 2.0.0
    why: The roles of this collection no longer use it.
    alternative: Use the playbook C(replace_drive.yml).
  author: The oracle1.minio maintainers (@oracle1)
  description:
    - Reads the UUID from the format.json of the other drives in the pool, which lists all drives.
  positional: _input, hosts, name
  options:
    _input:
      description: The plan, as P(oracle1.minio.topology#filter) returns it.
      type: dict
      required: true
    hosts:
      description: RV(oracle1.minio.host_facts#module:facts) by host.
      type: dict
      required: true
    name:
      description: The drive, as C(host:path).
      type: str
      required: true

EXAMPLES: |
  ids: "{{ plan | oracle1.minio.drive_identity(facts_by_host, 'minio2:/mnt/minio/drive1') }}"

RETURN:
  _value:
    description: C(deployment) and C(drive), empty where no other drive was readable.
    type: dict
