---
# What should exist: lists of buckets, policies, users, service accounts and the other kinds of oracle1.minio.apply, whose
# documentation types every entry. What is not named here is left alone, and so is every option that an entry leaves out.
# Every other variable whose name begins with minio_configure_manifest is a further part; preflight checks all of them.
minio_configure_manifest: {}

# On the controller: a file with more of it, outside of the inventory's directory; also one that ansible-vault has encrypted.
# It is plain data without templates, and the fast way for thousands of objects.
minio_configure_manifest_file: ""

# Kinds of objects, keys of the manifest such as policies or buckets, of which everything is removed that the server has and the
# manifest does not hold. What something else needs stays, and so does a bucket with objects in it.
minio_configure_prune: []

# Whose credential credentials.yml shows, such as user:ocr, service_account:device-1, root, prometheus or grafana, or ca for the authorities
# that clients must trust; and a file on the controller for it instead of the screen.
minio_credentials: root
minio_credentials_file: ""

# A folder on the controller for that account, with the files that S3 clients read (docs/applications.md).
minio_credentials_dir: ""
# Where clients will have that folder, if you copy it elsewhere: its files name each other by absolute paths.
minio_credentials_install_dir: ""
# The URL in those files. Empty: the virtual IP, or else the first load balancer or node.
minio_credentials_endpoint: ""
