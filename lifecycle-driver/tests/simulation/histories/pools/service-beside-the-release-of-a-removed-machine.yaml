seed: 83020
start: {}
steps:
  - {do: {remove: 4}}
  - {do: {power_off: 0}}
  - {do: {lose_bmc: 0}}
  - {do: {update: {field: pools/0/rolling_update, to: contract_first}}, then: {seconds: 1000}}
  - {do: {remove: 3}}
  - {do: {service: {}}}
  - {do: {release_as_other_user: 0}}
