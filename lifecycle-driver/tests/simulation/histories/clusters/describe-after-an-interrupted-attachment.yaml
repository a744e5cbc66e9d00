seed: 100792
start: {}
steps:
  - {do: {begin_maintenance: 1}}
  - {do: {crash_after_write: 2}}
  - {do: {edit: {field: addon_profiles/0/version, to: "1.0.0"}}}
  - {do: {apply: {approve: true}}}
  - {do: describe}
