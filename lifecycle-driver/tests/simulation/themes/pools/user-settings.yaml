# People's tags, comments, cordons, labels and taints, during restarts and redeployments.
start:
  kubernetes: {any: [with_provider_ids, with_addresses]}
  document:
    - {field: pools/0/size, to: 3}
    - any: [{field: pools/0/same_machine, to: true}, {field: pools/0/keep_disks, to: [sdb]}]
    - {field: pools/0/repair/restart_after_s, to: 60}
    - maybe: {field: pools/0/max_parallel, to: 2}
steps:
  - {do: {customize: 0}}
  - {do: {any: [{label: 1}, {taint: 1}]}}
  - {do: {any: [{customize: 2}, {label: 2}, {taint: 2}]}}
  - do: describe
  - maybe: {do: {rename: 0}}
  - do: {update: {field: pools/0/image, to: ubuntu/noble}}
  - do: describe
  - do: {customize: 0}
  - do: {cordon: 0}
  - maybe: {do: {any: [{taint_out_of_service: 0}, {request_restart: 0}]}}
  - do: {any: [{service: {max_parallel: 2}}, {repair_machine: 0}]}
  - do: {any: [{repair_machine: 0}, {update: {field: pools/0/size, to: 2}}]}
  - maybe: random_step
