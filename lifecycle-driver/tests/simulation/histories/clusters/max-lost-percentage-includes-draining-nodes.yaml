# max_lost holds: #3 (apply) sent PUT /v1/cloudconfigs/maas/6462becbdd3aa8f6c3da2904/machinePools/control-plane
seed: 413811
start: {}
steps:
  - {do: {edit: {field: max_lost, to: "50%"}}}
  - {do: {edit: {field: control_plane/machines/min_cpu, to: 6}}}
  - {do: {resize: 1}}
  - {do: apply_profile, then: {writes: 2}}
  - {do: {delete_node: 2}, then: {seconds: 70}}
  - {do: {update: {field: addon_profiles/0/packs/0/values, to: "replicas: 3\n"}}}
