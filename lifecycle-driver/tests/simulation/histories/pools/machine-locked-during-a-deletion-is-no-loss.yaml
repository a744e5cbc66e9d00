seed: 211562
start: {hook_seconds: 400}
steps:
  - {do: {update: {field: max_lost, to: 0}}}
  - {do: delete, then: {seconds: 200}}
  - {do: {lock: 5}}
