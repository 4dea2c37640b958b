---
# Settings of rewind.yml, the point-in-time restore (docs/restore.md).

# The versioned bucket to restore. minio_rewind_prefix and minio_rewind_key have no default, so that an empty one can be refused.
minio_rewind_bucket: ""
# Date, time and time zone, such as 2026-01-31T13:55+01:00.
minio_rewind_time: ""
# Whether keys that did not exist at that time get a delete marker.
minio_rewind_delete_new: true
# Accept a time at which the bucket had no object.
minio_rewind_allow_empty: false
