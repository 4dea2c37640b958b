---
# The files that each test suite owns (docs/contributing/testing.md). Only they void the suite's result.
# `*` also matches slashes, and {a,b} lists alternatives. The most specific pattern wins: one that does not end with `*`, and then the longest.
# Suites that list the same pattern share its files. The first of them proves a change, and the others follow before a release or in turn.

# These suites check the whole repository. `make test` is enough for the files that they own.
lint: [.ci/*, .config/*, .gitignore, .python-version, .yamllint, Makefile, requirements-dev.txt, changelogs/*, benchmarks/*]
docs: ["*.md", "*LICENSE", docs/*]
meta:
  - "{.github,meta,tests/meta}/*"
  - "{galaxy.yml,.pytest.ini,patches/tools/release.py}"
  - "roles/*/meta/{argument_specs,main}.yml"
sanity: [plugins/doc_fragments/*, "plugins/filter/*.yml", tests/sanity/*, tests/config.yml]
unit:
  - tests/unit/*
  - tests/{__init__,in_process,inputs,results,run,suites}.py
  - tests/owners.yml
  - plugins/plugin_utils/{_common,_output,_preflight,_validation}/*
  - playbooks/validate.py
  - plugins/{callback/*,filter/filters.py}
  - "patches/{tools/*,[0-9]*}"

# The server. Of releases.yml, only the fields that decide a build count.
regression:
  - &patches patches/current/*
  - &catalogue roles/minio_cluster/files/releases.yml
  - tests/server/{__init__.py,regression/*}
  - tests/{binaries.py,support/*}
server: [*patches, *catalogue, "patches/current/*_test.go", patches/tools/__main__.py]
checker: [*patches, *catalogue, tests/server/checker/*]
arm64: [*patches, *catalogue, tests/server/arm64/*]
upstream: [*patches, *catalogue, tests/server/upstream/*]

modules:
  - plugins/module_utils/{_api,_common,_engine,_manifest,_node,_operations,_recovery,_report,_resources}/*
  - plugins/{action,modules}/*
  - plugins/plugin_utils/_manifest/*
  - plugins/lookup/{encryption_keys,manifest_file,unknown_generations}.py
  - plugins/plugin_utils/_secrets/{accounts,encryption_keys}.py
  - roles/minio_{backup/files,configure,lb/templates/nginx,report}/*
  - roles/minio_lb/{files/minio_lb_acme.py,files/rules.yml,templates/nginx.conf.j2}
  - roles/minio_grafana/files/*
  - roles/minio_operations/tasks/{heal,heal_unpatched,other_variables,resync,rewind}.yml
  - plugins/module_utils/_facts/{acme,drive_speed}.py
  - roles/minio_operations/{defaults,vars}/main/{healing,rewind}.yml
  - playbooks/{configure,credentials,heal,report,resync,rewind,status}.yml
  - tests/{modules,support/collection}/*
  - "{requirements.txt,.config/requirements.lock}"
  - roles/minio_{cluster/tasks/retire_account,backup/tasks/account,prometheus/tasks/account}.yml
  - docs/{backup,backup_settings,buckets,configuration,credentials,load_balancer,replication,restore,security}.md
  - docs/reference/own_playbooks.md
  - &emergencies "{docs/emergencies.md,tests/support/emergencies.py}"
modules-awx:
  - "{playbooks/awx.yml,execution-environment.yml,plugins/inventory/*,plugins/plugin_utils/_controller/awx.py}"
  - roles/minio_operations/{tasks/awx.yml,tasks/awx/*,defaults/main/awx.yml,vars/main/awx.yml}
  - "{tests/modules/test_awx.py,tests/support/collection/awx.py,docs/awx.md}"
modules-growth:
  - plugins/module_utils/_operations/{losses,pool}.py
  - "{tests/modules/test_growth.py,tests/modules/growth/*}"
modules-maintenance:
  - plugins/module_utils/{_api/heals,_operations/heal}.py
  - "{tests/modules/test_maintenance_cost.py,tests/support/collection/maintenance.py,benchmarks/maintenance_cost.py}"
alerts:
  - roles/minio_prometheus/{files/collect.py,templates/alertmanager.yml.j2,templates/rules.yml.j2}
  - plugins/plugin_utils/_monitoring/prometheus.py
  - "{tests/alerts/*,tests/support/collection/monitor.py,docs/reference/alert_messages.md}"
  - "{plugins/module_utils/_node/response_times.py,plugins/module_utils/_operations/slow_parts.py,tests/support/slowness.py}"
clients: [tests/clients/*, "docs/{applications,notifications}.md"]
sso: [tests/sso/*, docs/sign_on.md, plugins/module_utils/_resources/identity.py, "tests/support/{ldap,oidc}.py"]

molecule-default:
  [molecule/default/*, molecule/shared/converge.yml, roles/minio_preflight/*, "playbooks/{preflight,verify}.yml", plugins/lookup/preflight_options.py]
# The code that all playbooks share.
molecule-full:
  - roles/minio_{backup,cluster,grafana,host,lb,prometheus,server,tls,watchdog}/*
  - plugins/module_utils/{_converge,_facts}/*
  - plugins/module_utils/_node/{control,health,lb_drain,process,readiness,restart,trial}.py
  - plugins/plugin_utils/{_controller,_host,_model,_monitoring,_secrets,_server,_tls}/*
  - plugins/{action,modules}/host*.py
  - plugins/modules/{lb_drain,port_probe,server_*}.py
  - plugins/lookup/*
  - roles/minio_operations/{tasks/main.yml,tasks/upgrade.yml,defaults/main/upgrade.yml}
  - playbooks/{_begin,_end,_inventory,_services,backup,deploy,destroy,diagnose,monitoring,prepare,restart,restore,site,upgrade}.yml
  - "{ansible.cfg,site.yml,requirements.yml,collections/*,playbooks/collections,inventories/prod/*}"
  - "{README.md,docs/getting_started.md}"
  - "{.config/molecule,lab,tests/grafana,tests/resilience,tests/support/scenario}/*"
  - molecule/{conftest.py,full/*,inventory/*,shared/*}
molecule-adopt:
  - &adopt molecule/adopt/*
  - "{playbooks/move_live.yml,docs/migrate.md,plugins/module_utils/_operations/initial_sync.py}"
  - roles/minio_operations/{tasks/move_live.yml,tasks/move/*_port.yml,templates/move/*}
molecule-adopt-short:
  - *adopt
  - playbooks/{adopt,move}.yml
  - plugins/plugin_utils/_adoption/*
  - plugins/{module_utils/_facts/running_servers,module_utils/_node/hold,modules/running_servers_info}.py
  - roles/minio_operations/{tasks/adopt.yml,tasks/adopt/*,tasks/move.yml,tasks/move/*,templates/adopt/*}
  - roles/minio_operations/{defaults,vars}/main/{adopt,move}.yml
molecule-releases: [molecule/releases/*, tests/releases.py, plugins/module_utils/_release/*, "plugins/{action,modules}/release.py"]
molecule-topology:
  - &topology molecule/topology/*
  - playbooks/{benchmark,rebalance}.yml
  - roles/minio_operations/{tasks/benchmark.yml,tasks/rebalance.yml,defaults/main/benchmark.yml}
  - roles/minio_{lb/tasks/acme.yml,lb/templates/acme.*.j2,prometheus/tasks/export.yml}
molecule-topology-short:
  - *topology
  - playbooks/{_capacity,decommission,expand,remove_pool,replace_drive,replace_node}.yml
  - plugins/plugin_utils/_topology/*
  - roles/minio_operations/tasks/{decommission.yml,remove_pool.yml,replace_*.yml,drives/*,pools/*}
  - roles/minio_operations/{defaults,vars}/main/{drives,pools}.yml
  - tests/support/scenario/growth.py
molecule-sites:
  - &sites molecule/sites/*
  - playbooks/{failback,failover,rebuild}.yml
  - docs/replication.md
molecule-sites-short:
  - *sites
  - "{playbooks/compare.yml,playbooks/recover.yml,playbooks/retrieve.yml,inventories/backup/*,docs/backup.md,docs/restore.md,docs/emergencies.md}"
  - roles/minio_backup/tasks/{choose,recover}.yml
  - roles/minio_operations/{tasks/recovered.yml,tasks/recovery.yml,tasks/recovery/*,defaults/main/recovery.yml}
molecule-rocky9-short: [lab/lookalikes/*, roles/minio_prometheus/tasks/archives.yml, molecule/shared/archives.yml]
molecule-rocky9: [roles/minio_grafana/tasks/remove.yml, molecule/shared/tests/test_95_life.py]
molecule-ubuntu2404:
  - "{playbooks/_refresh.yml,roles/minio_host/tasks/refresh.yml,roles/minio_lb/files/needrestart.conf}"
  - plugins/{module_utils/_converge/updates,modules/host_refresh}.py
  - molecule/shared/tests/test_86_os_updates.py
molecule-changes:
  - molecule/changes/*
  - *emergencies
  - playbooks/{_leave,start,stop}.yml
  - roles/minio_server/tasks/{degraded,report_pending}.yml
  - roles/minio_*/tasks/leave*.yml
  - roles/minio_preflight/tasks/{lock,members,survey}.yml
  - plugins/{plugin_utils/_topology/members,plugin_utils/_monitoring/silences,action/run_lock,modules/run_lock}.py
  - roles/minio_operations/{tasks/start.yml,tasks/stop.yml,tasks/power/*,defaults/main/power.yml,vars/main/power.yml}
molecule-operations:
  - "{molecule/operations/*,docs/tls.md,roles/minio_tls/tasks/rotation.yml}"
  - playbooks/{drift.yml,migrate_to_silo.yml,rotate_*.yml,callback_plugins/*}
  - roles/minio_operations/{tasks/accounts.yml,defaults/main/accounts.yml}
molecule-ordinary:
  - "{molecule/ordinary/*,tests/support/scenario/project.py,plugins/plugin_utils/_network/*,plugins/module_utils/_facts/firewalld.py}"
  - roles/minio_host/{tasks/firewalld.yml,tasks/ufw.yml,templates/firewalld.xml.j2}
molecule-debian13: [molecule/debian13/*, roles/minio_host/tasks/vpn.yml, plugins/plugin_utils/_network/vpn.py, molecule/shared/tests/test_26_vpn.py]
molecule-single: [molecule/single/*, docs/single_host.md]
molecule-offline: [molecule/offline/*, lab/bundle.py]

# The extended suites mostly take turns. A suite that is not listed owns no file.
regression-extended:
  - "{patches/versions.yml,plugins/module_utils/_release/go.py}"
  - tests/{support/integrity,server/regression/test_released_builds}.py
modules-extended: [inventories/demo/*, "lab/demo.{json,py}", tests/modules/test_demo.py]
molecule-vm: [molecule/vm/*, roles/minio_lb/tasks/selinux.yml, lab/machines.py]
molecule-arm64: [molecule/arm64/*]
