seed: 320270
start: {adopted: true, clock_change: forward, document: [{field: pools/0/size, to: 3}, {field: pools/0/rolling_update, to: contract_first}, {field: pools/0/ready/replace_after_s, to: 1200}, {field: pools/0/repair/fence, to: true}, {field: maintenance_windows/0/duration_s, to: 2400}, {field: pools/0/repair/power_cycle_after_s, to: null}, {field: pools/0/drain_deadline_s, to: 120}], hook_seconds: 0, kubernetes: with_provider_ids, running: [deployed_by_hand, deployed_by_hand]}
steps:
  - {do: {remove: 1}, then: {writes: 2}}
  - {do: {block_evictions: true}}
  - {do: {repair_machine: 1}, then: {seconds: 20}}
  - {do: apply}
  - {do: repair, then: {seconds: 70}}
  - {do: {begin_maintenance: 3}}
  - {do: watch, then: {seconds: 200}}
  - {do: {repair_machine: 5}}
  - {do: describe}
  - {do: {update: {field: max_lost, to: 1}}}
  - {do: {remove: 4}}
  - {do: {block_evictions: true}}
  - {do: {remove: 1}, then: {seconds: 200}}
  - {do: {scale: 1}, then: {seconds: 1000}}
  - {do: watch}
  - {do: {scale: 3}}
  - {do: watch, then: {seconds: 1000}}
