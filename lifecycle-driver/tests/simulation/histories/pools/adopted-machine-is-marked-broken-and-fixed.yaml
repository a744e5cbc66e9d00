# a machine outside the pools is not changed: #3 (apply) sent DeleteNode for node02
seed: 63104
start: {adopted: true, kubernetes: with_provider_ids, running: [deployed_by_hand]}
steps:
  - {do: {power_off: 4}, then: {seconds: 1000}}
  - {do: {mark_broken: 0}}
  - {do: {mark_fixed: 3}}
