seed: 313511
start: {document: [{field: workers/0/size, to: 1}], gateway: [{field: network/pod_cidr, to: "10.200.0.0/16"}], rules: [{field: omits_node_ready, to: true}, {field: masks_defaults, to: true}]}
steps:
  - {do: {edit: {field: control_plane/rolling_update, to: contract_first}}}
  - {do: {power_off: 5}}
  - {do: {apply: {}}, then: {seconds: 1000}}
  - {do: service, then: {writes: 4}}
  - {do: interrupt}
