seed: 201365
start: {}
steps:
  - {do: {power_off: 4}}
  - {do: {power_off: 1}, then: {seconds: 1000}}
  - {do: {delete_tag: 4}}
  - {do: apply, then: {writes: 1}}
  - {do: {begin_maintenance: 5}}
