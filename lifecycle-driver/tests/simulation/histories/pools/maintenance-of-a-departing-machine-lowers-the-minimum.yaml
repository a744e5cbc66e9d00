seed: 102446
start: {hook_seconds: 100, running: [deployed_by_hand]}
steps:
  - {do: {update: {field: pools/0/size, to: 3}}}
  - {do: {lose_response: 2}}
  - {do: {mark_broken: 2}}
  - {do: {mark_broken: 2}}
  - {do: apply}
  - {do: {mark_fixed: 4}}
  - {do: {fail_bmc: 3}}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {begin_maintenance: 1}}
