---
# Desired state: lists of buckets, policies, users, service accounts and the other kinds of objects that oracle1.minio.apply documents.
# Unlisted objects and omitted options are left unchanged. A list that is given is the whole list.
# All variables whose names begin with minio_configure_manifest are merged into the manifest. Preflight validates all of them.
minio_configure_manifest: {}

# An additional manifest file on the controller, outside the inventory directory. It may be encrypted with ansible-vault.
# It is read as plain data without templating, which is much faster for thousands of objects.
minio_configure_manifest_file: ""

# Kinds of objects to prune (manifest keys such as policies or buckets): objects of these kinds that are not in the manifest are deleted.
# A user goes with its access keys. Objects that are still in use and buckets that are not empty are kept, and fail the run.
minio_configure_prune: []

# A file on the controller for the changes as Markdown, such as the plan of --check for a pull request.
minio_configure_plan: ""

# What drift.yml does with access that the manifest does not grant: `report` lists it, `drift` also exits with 2, and `ignore` omits it.
minio_configure_unlisted: report

# After an administrator's secret key has ended, runs fail while there is access that the manifest does not list (docs/emergencies.md).
# `start` begins such a review by hand, and the code in its error accepts exactly what it lists. Give either with -e.
minio_configure_review: ""

# The credential that credentials.yml shows, such as `root`, `user:NAME`, `service_account:NAME`,
# `prometheus`, `grafana`, or `ca` (the CA bundle that clients must trust). Separate several with commas.
minio_credentials: ""
# If set, the credential is written to this file on the controller instead of being printed.
minio_credentials_file: ""

# A folder on the controller in which credentials.yml writes S3 client configuration files for the account in minio_credentials (docs/applications.md).
minio_credentials_dir: ""
# The path that minio_credentials_dir will have on the clients, if you copy it elsewhere. It is needed because the files refer to each other by absolute paths.
minio_credentials_install_dir: ""
# The S3 endpoint URL that credentials.yml writes into the client configuration files. Empty: the virtual IP, or else the first load balancer or node.
minio_credentials_endpoint: ""
