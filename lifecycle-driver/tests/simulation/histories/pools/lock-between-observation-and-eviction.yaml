# a locked machine is not changed: #2 (apply) sent Evict for node18
seed: 832
start: {kubernetes: with_provider_ids}
steps:
  - {do: {update: {field: pools/0/size, to: 1}}, then: {lookups: 2}}
  - {aimed: true, do: {lock: 0}}
