seed: 254312
start: {clock_change: forward, document: [{field: pools/0/rolling_update, to: contract_first}, {field: pools/0/min_size, to: 1}, {field: pools/0/ready/port, to: 22}, {field: pools/1/size, to: 1}, {field: pools/0/image, to: ubuntu/noble}], hook_seconds: 0, kubernetes: with_addresses, running: [deployed_by_hand]}
steps:
  - {do: {update: {field: pools/0/min_size, to: 1}}}
  - {do: interrupt, then: {seconds: 70}}
  - {do: {update: {field: pools/1/keep_disks, to: [sdb]}}}
  - {do: {block_evictions: true}}
  - {do: {edit: {field: pools/1/repair/restart_after_s, to: 60}}}
  - {do: {power_off: 4}}
  - {do: {fail_bmc: 5}}
  - {do: {stop_application: 1}}
  - {do: {fail_tests: 0}}
  - {do: {edit: {field: pools/0/repair/restart_after_s, to: 60}}}
  - {do: {update: {field: pools/0/machines/min_cpu, to: 8}}}
  - {do: {corrupt: 4}}
  - {do: restore_bmcs, then: {seconds: 200}}
  - {do: restore_bmcs}
  - {do: {scale: 1}}
  - {do: {service: {pool: 1, test: true}}}
  - {do: fail_next_hook}
  - {do: apply}
  - {do: {scale: 3}}
  - {do: interrupt}
  - {do: {power_off: 2}}
  - {do: {power_off: 4}}
  - {do: {repair_hostname: 0}}
  - {do: apply}
  - {do: {scale: 2}, then: {writes: 6}}
  - {do: {service: {max_parallel: 2}}}
  - {do: fail_next_hook}
