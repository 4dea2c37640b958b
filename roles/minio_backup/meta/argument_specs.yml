---
argument_specs:
  main:
    short_description: Make encrypted backups of the cluster's settings on a schedule
    description:
      - Installs a program, a settings file that only root reads, and a systemd timer on one host.
      - A backup holds identities with their secret keys, buckets' settings, the server's configuration and files of the host. It is
        encrypted for a recipient whose private key the host does not have, so the host that makes backups cannot read them.
      - Objects are not part of it. Their place is a replication to another site.
    options:
      minio_backup_host:
        description: The one host that makes the scheduled backups. The first node by default. The other nodes lose their timer, and keep their backups.
        type: str
      minio_backup_dir:
        description: Directory for the backups on their host.
        type: str
        default: /var/backups/minio
      minio_backup_schedule:
        description: When backups are made, in the form of systemd's OnCalendar.
        type: str
        default: "*-*-* 02:30:00"
      minio_backup_keep:
        description: How many of the newest backups are kept, however old they are.
        type: int
        default: 14
      minio_backup_keep_days:
        description: Days after which all other backups are removed.
        type: int
        default: 30
      minio_backup_paths:
        description: Files and directories on the host that are saved, too. What does not exist is left out.
        type: list
        elements: str
        default: [/etc/default/minio, /etc/minio/config.yml]
      minio_backup_offsite:
        description: A bucket of another server for a copy of every backup of the cluster. Empty for none.
        type: dict
        default: {}
        options:
          endpoint:
            description: Address of that server.
            type: str
          access_key:
            description: Access key there.
            type: str
            no_log: false
          secret_key:
            description: Secret key there.
            type: str
            no_log: true
          bucket:
            description: Bucket there.
            type: str
          prefix:
            description: Begin of the objects' names.
            type: str
          ca_file:
            description: File on the host with the authorities to trust.
            type: str
      minio_backup_recipient:
        description:
          - Certificate that backups are encrypted for, in PEM. The host that makes backups cannot read them.
          - By default it comes from the master secret. With one of your own, whose key lies in a safe, backups outlive the loss of the vault.
        type: str
      minio_backup_restore_archive:
        description: 'For a restore: the backup C(NAME.tar.cms), a file on the controller or the name of one in O(minio_backup_dir) on O(minio_backup_host).'
        type: str
        default: ''
      minio_backup_restore_key:
        description: 'For a restore: the recipient''s private key, in PEM. By default it comes from the master secret.'
        type: str
        no_log: true
      minio_backup_restore_confirm:
        description: 'For a restore: the name of the cluster, as your confirmation.'
        type: str
        default: ""
      minio_backup_restore_overwrite:
        description: 'For a restore: whether to write into a cluster that has buckets, users or groups already.'
        type: bool
        default: false

  run:
    short_description: Internal. Make a backup now, if scheduled backups are installed

  restore:
    short_description: Internal. Restore a backup into the cluster

  remove:
    short_description: Internal. Remove the backup script and timer, and keep the backups
