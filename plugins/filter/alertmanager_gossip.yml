DOCUMENTATION:
  name: alertmanager_gossip
  short_description: Internal. The arguments that join several Alertmanagers
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.4.0
