# a feasible plan succeeds: Palette rejected the size of the new pool
seed: 10031
start: {}
steps:
  - {do: {update: {field: workers/1/min_size, to: 2}}}
  - {do: delete}
  - {do: {apply: {}}}
