seed: 335064
start: {}
steps:
  - {do: {update: {field: control_plane/machines/resource_pool, to: pool-a}}}
  - {do: {update: {field: control_plane/on_no_spare, to: refuse}}}
