# Another person has approved the upgrade, and Palette has not replaced a node yet.
start: {}
steps:
  - {do: upgrade_profile}
  - {do: {edit: {field: cluster_profile/version, to: '1.1.0'}}}
  - {do: approve_repave}
  - {do: {apply: {approve: true}}}
