seed: 255057
start: {adopted: true, document: [{field: pools/0/rolling_update, to: contract_first}, {field: pools/0/min_size, to: 1}], hook_seconds: 100, running: [deployed_by_hand]}
steps:
  - {do: {scale: 2}}
  - {do: apply}
  - {do: {remove: 1}}
  - {do: {crash_after_write: 4}}
  - {do: apply}
  - {do: {scale: 1}}
  - {do: pause}
