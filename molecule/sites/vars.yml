---
# The tests set the variables of each site.
{}
