---
bugfixes:
  - server - a POST upload no longer replaces a folder marker that is under retention or legal hold (DATA-62).
  - server - a node that stops during a service freeze or speed test answers waiting requests with 503. It answered 200 without running them (DATA-63).
