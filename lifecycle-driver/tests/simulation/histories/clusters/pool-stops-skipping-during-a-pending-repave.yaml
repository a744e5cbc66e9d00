# a run removes only the planned nodes: apply sent 4 writes and ended with None
seed: 70090
start: {}
steps:
  - {do: {update: {field: workers/0/skip_update, to: true}}}
  - {do: {update: {field: control_plane/rolling_update, to: contract_first}}}
  - {do: upgrade_profile}
