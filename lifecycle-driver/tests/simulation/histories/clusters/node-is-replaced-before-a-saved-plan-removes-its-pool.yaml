seed: 7064
start: {document: [], rules: []}
steps:
  - {do: {edit: {field: workers/0/name, to: batch}}}
  - {do: {save_plan: cluster}}
  - {do: upgrade_profile}
  - {do: {delete_node: 1}, then: {seconds: 54}}
  - {do: run_saved_plan}
