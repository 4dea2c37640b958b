---
# The test passes its own variables to the air-gapped controller.
{}
