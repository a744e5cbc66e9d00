seed: 9124
start: {document: [{field: workers/1/size, to: 1}, {field: update_order, to: [workers]}], rules: []}
steps:
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {edit: {field: workers/1/size, to: 2}}}
  - {do: {save_plan: cluster}}
  - {do: run_saved_plan}
