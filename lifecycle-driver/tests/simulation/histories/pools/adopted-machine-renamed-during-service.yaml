seed: 200250
start: {hook_seconds: 400, kubernetes: with_addresses, running: [enlisted]}
steps:
  - {do: {service: {}}}
  - {do: {edit: {field: pools/0/machines/min_disk_gb, to: 180}}}
  - {do: {service: {}}}
  - {do: {adopt: 1}}
  - {do: {uncordon: 3}}
  - {do: {disown: 1}}
  - {do: {service: {max_parallel: 2, pool: 0}}, then: {seconds: 400}}
  - {do: {rename: 3}}
