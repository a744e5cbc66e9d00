seed: 83153
start: {}
steps:
  - {do: {remove: 1}}
  - {do: {lose_bmc: 3}}
  - {do: pause}
  - {do: {save_plan: delete}}
  - {do: run_saved_plan}
  - {do: {repair_machine: 1}}
