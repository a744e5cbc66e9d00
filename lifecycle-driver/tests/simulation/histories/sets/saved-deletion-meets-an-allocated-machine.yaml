# The verdict must refuse a member that was allocated after the plan, although it is not deployed yet.
seed: 1000218
start: {}
steps:
  - {do: save_deletion_plan}
  - {do: run_saved_plan, then: {writes: 6}}
  - {aimed: true, do: {apply: {approve: true, max_lost: 1}}, then: {lookups: 5}}
  - {do: run_saved_plan}
