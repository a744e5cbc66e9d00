seed: 243661
start: {}
steps:
  - {do: {edit: {field: workers/0/machines/min_cpu, to: 6}}}
  - {do: {edit: {field: features/backup_policy/ttl_hours, to: 24}}}
  - {do: {crash_after_write: 6}}
  - {do: {update: {field: addon_profiles/0/version, to: "1.0.0"}}}
  - {do: {delete_node: 0}}
  - {do: {save_plan: cluster}, then: {seconds: 1000}}
  - {do: run_saved_plan}
