---
security_fixes:
  - server - a lock mode or legal hold in lower case no longer passes a policy condition on that value.
