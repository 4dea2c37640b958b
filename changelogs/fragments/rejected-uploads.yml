---
security_fixes:
  - >-
    server - an upload to the console that is rejected, or longer than stated, no longer crashes the node. Anybody who could reach the console
    could cause that crash, without a login.
bugfixes:
  - >-
    server - a large upload that is rejected, for example by a quota or a policy, gets that error instead of a connection reset or a 502.
    nginx no longer counts the node as failed. The console shows the error's message.
