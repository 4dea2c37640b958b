---
# The master secret. All other secrets and the private CA are derived from it, so any controller with this file and the inventory
# can manage the cluster. No state is stored on the controller. Preflight rejects the placeholder below:
#   1. replace it with a random string, for example from `openssl rand -base64 36`. Keep a safe copy: restoring a backup needs it
#   2. encrypt this file with ansible-vault, as in step 3 of the README, which also says where the vault password is stored
#   3. edit it later with:  ansible-vault edit inventories/prod/group_vars/all/vault.yml
minio_master_secret: CHANGE_ME_master_secret
