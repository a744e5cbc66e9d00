seed: 243320
start: {document: [{field: workers/0/skip_update, to: true}]}
steps:
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {edit: {field: addon_profiles/0/version, to: "3.0.0"}}}
  - {do: {power_off: 1}}
  - {do: {apply: {approve: true}}}
  - {do: {power_off: 5}}
