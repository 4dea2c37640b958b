---
# Migrate the cluster to Silo in place, with the same drives and settings. Restarts all nodes at once, and rolls back on failure.
#   ansible-playbook playbooks/migrate_to_silo.yml -i inventories/prod -e minio_release=<a release of silo in the catalogue>
- name: Upgrade to another distribution of MinIO
  ansible.builtin.import_playbook: upgrade.yml
  vars:
    __minio_upgrade_migrate: true
