---
# Settings of awx.yml (docs/awx.md).

minio_awx_organization: Default

# Required: the Git repository with these playbooks and your inventory. An empty branch selects the default branch.
minio_awx_project_url: ""
minio_awx_project_branch: ""

# Name of the AWX credential (type Source Control) for the repository. Empty for a public repository.
minio_awx_project_credential: ""

# Path of the inventory, relative to the repository root. Empty: the inventory passed with -i.
minio_awx_inventory: ""

# The image from `make execution-environment`. Required, unless you have chosen an execution environment in AWX.
minio_awx_image: ""

# Name of the AWX credential (type Container Registry) for the image's registry. Empty for a public registry.
minio_awx_image_credential: ""

# The secrets that AWX jobs receive as extra variables.
minio_awx_secrets: {minio_master_secret: "{{ minio_master_secret }}"}
# Path on the controller of the private SSH key with which AWX logs in to the hosts.
minio_awx_ssh_key_file: ""

# The credential in AWX (of the type Vault) with which jobs decrypt files, such as TLS keys. Empty for none.
minio_awx_vault_credential: ""

# Whether to overwrite the secrets stored in AWX, including those in minio_awx_notification. Set it after changing a secret: AWX
# never returns secrets, so the playbook cannot detect the change.
minio_awx_update_secrets: false

# Notification for failed jobs and for upgrades that await approval, in the format of awx.awx.notification_template:
# {type: slack, configuration: {channels: ["#storage"], token: "{{ vault_slack_token }}"}}
minio_awx_notification: {}
