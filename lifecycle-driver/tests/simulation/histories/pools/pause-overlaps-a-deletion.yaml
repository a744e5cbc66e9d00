# a pause holds: #13 (service) sent PowerOff for node19
seed: 61620
start: {running: [deployed_by_hand]}
steps:
  - {do: apply}
  - {do: {edit: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {service: {pool: 0, test: true}}}
  - {do: {end_maintenance: 3}}
  - {do: {service: {pool: 1}}}
  - {do: {update: {field: pools/0/machines/resource_pool, to: default}}}
  - {do: {update: {field: pools/0/image, to: ubuntu/22.04}}}
  - {do: {service: {pool: 1}}}
  - {do: {end_maintenance: 1}}
  - {do: delete_by_name, then: {writes: 11}}
  - {do: {update: {field: pools/0/keep_disks, to: [sdb]}}, then: {writes: 2}}
  - {do: pause}
  - {do: {power_off: 0}}
  - {do: {service: {max_parallel: 2, test: true}}}
