---
title: oracle1.minio
changes_file: changelog.yaml
changes_format: combined
changelog_nice_yaml: true
changelog_sort: version
keep_fragments: false
mention_ancestor: true
new_plugins_after_name: removed_features
notesdir: fragments
output:
  - file: CHANGELOG.md
    format: md
    global_toc_depth: 1
prelude_section_name: release_summary
prelude_section_title: Release Summary
sanitize_changelog: true
add_plugin_period: true
ignore_other_fragment_extensions: true
use_fqcn: true
vcs: auto
trivial_section_name: trivial
sections:
  - [breaking_changes, Breaking Changes / Porting Guide]
  - [removed_features, Removed Features]
  - [deprecated_features, Deprecated Features]
  - [major_changes, Major Changes]
  - [minor_changes, Minor Changes]
  - [security_fixes, Security Fixes]
  - [bugfixes, Bugfixes]
  - [known_issues, Known Issues]
