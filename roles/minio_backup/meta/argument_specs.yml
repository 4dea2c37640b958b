---
argument_specs:
  main:
    short_description: Make encrypted backups of the cluster's settings on a schedule
    description:
      - Installs a backup script, a settings file that only root can read, and a systemd timer on one host.
      - A backup contains IAM data including secret keys, bucket settings, the server configuration, and files of the host. It is encrypted to a
        public key, so the backup host cannot read it.
      - With C(minio_backup_site), each backup also goes to that site. It contains no objects.
    options:
      minio_backup_host:
        description: >-
          The host that makes the scheduled backups, by default the first node that is up. The timer is removed from the other nodes,
          but their backups are kept.
        type: str
      minio_backup_dir:
        description: Directory for the backups on the backup host.
        type: str
        default: /var/backups/minio
      minio_backup_schedule:
        description: Backup schedule, in systemd's OnCalendar format. If it is empty, C(site.yml) turns the backups off.
        type: str
        default: "*-*-* 02:30:00"
      minio_backup_keep:
        description: Number of most recent backups that are kept regardless of their age.
        type: int
        default: 14
      minio_backup_keep_days:
        description: Age in days at which backups are deleted, except the newest O(minio_backup_keep).
        type: int
        default: 30
      minio_backup_paths:
        description: Files and directories of the backup host to include in each backup. Missing paths are skipped, and so are those in /tmp.
        type: list
        elements: str
        default: [/etc/default/minio, /etc/minio/config.yml]
      minio_backup_offsite:
        description: Off-site bucket that gets a copy of every backup. Empty means no copy.
        type: dict
        default: {}
        options:
          endpoint:
            description: URL of the off-site S3 server.
            type: str
          access_key:
            description: Access key for the off-site server.
            type: str
            no_log: false
          secret_key:
            description: Secret key for the off-site server.
            type: str
            no_log: true
          bucket:
            description: Name of the off-site bucket.
            type: str
          prefix:
            description: Prefix for the object keys.
            type: str
          ca_file:
            description: Path on the backup host of the CA bundle that verifies the off-site server.
            type: str
      minio_backup_recipient:
        description:
          - Certificate (PEM) that backups are encrypted to. The backup host cannot decrypt them.
          - By default its key is derived from the master secret. If you use your own and store its key offline, you can still restore after losing
            the vault.
        type: str
      minio_backup_restore_archive:
        description: The backup C(NAME.tar.cms) to restore. Give a path on the controller, or a file name in O(minio_backup_dir) on O(minio_backup_host).
        type: str
        default: ''
      minio_backup_restore_key:
        description: Private key (PEM) that decrypts the backup in a restore. By default it is derived from the master secret.
        type: str
        no_log: true
      minio_backup_restore_confirm:
        description: Set this to the cluster name to confirm a restore.
        type: str
        default: ""
      minio_backup_restore_overwrite:
        description: Whether to restore into a cluster that already has buckets, users or groups.
        type: bool
        default: false

  resume:
    short_description: Internal. Apply the schedule, if the cluster has ever had one
    description: For the roles and playbooks of this collection.

  run:
    short_description: Internal. Make a backup now, if scheduled backups are installed
    description: For the roles and playbooks of this collection.

  restore:
    short_description: Internal. Restore a backup into the cluster
    description: For the roles and playbooks of this collection.

  choose:
    short_description: Internal. Find and open the backup of a lost cluster
    description: For the roles and playbooks of this collection.
    options:
      __minio_backup_step:
        description: The step of the recovery.
        type: str
        choices: [survey, settings]

  recover:
    short_description: Internal. Restore the backup of a lost cluster, unless an earlier run has
    description: For the roles and playbooks of this collection.

  remove:
    short_description: Internal. Remove the backup script and timer, and keep the backups
    description: For the roles and playbooks of this collection.
