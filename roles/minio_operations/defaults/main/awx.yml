---
# What awx.yml sets up (docs/awx.md).

minio_awx_organization: Default

# Required: the Git repository with these playbooks and your inventory, and its branch. Empty for the default one.
minio_awx_project_url: ""
minio_awx_project_branch: ""

# The credential in AWX (of the type Source Control) that opens the repository. Empty for a public one.
minio_awx_project_credential: ""

# The inventory in that repository, from its root. Empty for the one that you give with -i.
minio_awx_inventory: ""

# The image from `make execution-environment`. Required, unless you have chosen an execution environment in AWX.
minio_awx_image: ""

# The credential in AWX (of the type Container Registry) that opens its registry. Empty for a public one.
minio_awx_image_credential: ""

# The secrets that jobs get as variables, and the private key for SSH to the hosts: a file on this controller.
minio_awx_secrets: {minio_master_secret: "{{ minio_master_secret }}"}
minio_awx_ssh_key_file: ""

# The credential in AWX (of the type Vault) with which jobs decrypt files, such as TLS keys. Empty for none.
minio_awx_vault_credential: ""

# Whether to store the secrets again, those of the notification, too. AWX never shows them, so nobody can see whether they differ.
minio_awx_update_secrets: false

# Who is told of jobs that fail and upgrades that wait for an approval, as awx.awx.notification_template takes it:
# {type: slack, configuration: {channels: ["#storage"], token: "{{ vault_slack_token }}"}}
minio_awx_notification: {}
