# a blocked plan changes nothing: run_saved_plan sent 1 writes and ended with Some("PLAN_CHANGED: \"shop\" now needs changes that are not in the approved plan; not planned: allocate 1 machine for pool \"workers\" instead of 0; result: changes that were already requested continue; create a new plan, review it and apply it")
seed: 383127
start: {}
steps:
  - {do: {apply_gateway: {approve: true}}}
  - {do: {save_plan: cluster}}
  - {do: upgrade_profile}
  - {do: {resize: 1}, then: {writes: 7}}
  - {do: delete_gateway}
  - {do: run_saved_plan}
