---
minor_changes:
  - verify.yml, and so site.yml, fails if a Prometheus target of the cluster is down, if a load balancer has no valid certificate for a name of
    ``minio_lb_acme_names``, or if the VIP is not on the interface of its subnet. It now also connects to hosts that are only in ``minio_monitoring``.
    Maintenance playbooks that do not set up the monitoring or the public certificate only warn of those two.
  - verify - the options ``monitors`` and ``warn_only`` are new.
  - destroy.yml keeps the public certificates and the ACME account in ``/var/lib/minio-lb-acme``, so that a reinstallation
    does not use up the CA's weekly limit.
bugfixes:
  - site.yml orders a missing, expired or overdue public certificate in every run. It used to order only when a file of the load balancer changed.
  - A failed order shows the CA's reason, in the run and in the journal. Debian 12's certbot printed only an ``AttributeError``.
  - verify.yml no longer fails the check ``write quorum`` if ``--limit`` selects only load balancers.
