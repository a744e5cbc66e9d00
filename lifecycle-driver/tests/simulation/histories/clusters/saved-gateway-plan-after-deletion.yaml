seed: 82348
start: {}
steps:
  - {do: {apply_gateway: {}}}
  - {do: {save_plan: gateway}}
  - {do: delete_gateway}
  - {do: run_saved_plan}
