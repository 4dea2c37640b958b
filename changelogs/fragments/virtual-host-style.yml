---
minor_changes:
  - >-
    ``minio_domain`` switches on virtual-host style. Certificates, servers and load balancers follow it, and preflight checks it and your own
    certificates. ``MINIO_DOMAIN`` in ``minio_server_settings`` keeps working.
  - >-
    The servers get ``MINIO_IDLE_TIMEOUT=150s`` unless ``minio_server_settings`` has a value, so a client may pause for the 120 seconds that the
    load balancer allows. The next run of ``site.yml`` does a rolling restart for it.
bugfixes:
  - >-
    In virtual-host style the load balancer answered requests for the key ``health`` itself, so a PUT returned 200 and stored nothing.
  - >-
    The load balancer no longer answers 413 to small uploads in tiny ``aws-chunked`` pieces.
  - >-
    A client that needs more than 30 seconds to send a rejected PUT, or pauses in it, gets the error instead of a connection reset.
