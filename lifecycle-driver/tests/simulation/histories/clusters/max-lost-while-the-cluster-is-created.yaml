seed: 81391
start: {}
steps:
  - {do: {update: {field: addon_profiles/0/packs/0/name, to: nginx}}}
  - {do: {update_profile: {field: version, to: "1.0.0"}}}
  - {do: {crash_after_write: 5}}
  - {do: delete}
  - {do: {update: {field: addon_profiles/0/version, to: "2.0.0"}}}
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {update: {field: max_lost, to: 1}}}
