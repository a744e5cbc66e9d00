# The new machine is deployed, but its `after_deploy` hook has failed.
start: {hook_seconds: 100}
steps:
  - {do: {fail_hook: {hook: after_deploy}}}
  - {do: {update: {field: pools/0/size, to: 3}}, then: {seconds: 400}}
  - {do: {save_plan: apply}}
