seed: 220601
start: {clock_change: back, document: [{field: pools/0/rolling_update, to: contract_first}, {field: pools/0/keep_disks, to: [sdb]}, {field: pools/0/min_size, to: 1}, {field: pools/0/ready/port, to: 22}, {field: pools/0/repair/restart_after_s, to: 60}], hook_seconds: 400, kubernetes: with_addresses, manual_power: true}
steps:
  - {do: {uncordon: 4}, then: {writes: 4}}
  - {do: {block_evictions: true}}
  - {do: {edit: {field: pools/0/size, to: 3}}}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {update: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {block_evictions: true}, then: {seconds: 0}}
  - {do: {edit: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {disown: 4}, then: {writes: 1}}
  - {do: {taint_out_of_service: 5}}
  - {do: {block_evictions: false}}
  - {do: {edit: {field: pools/0/rolling_update, to: null}}}
  - {do: {taint_out_of_service: 3}, then: {seconds: 400}}
  - {do: {block_evictions: false}}
  - {do: {edit: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {update: {field: max_lost, to: 1}}, then: {writes: 10}}
