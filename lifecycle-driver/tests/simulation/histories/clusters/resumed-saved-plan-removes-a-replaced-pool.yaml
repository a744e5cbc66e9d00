seed: 88
start: {document: [{field: workers/1/size, to: 1}]}
steps:
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {edit: {field: workers/0/name, to: batch}}}
  - {do: {save_plan: cluster}}
  - {do: {crash_after_write: 5}}
  - {do: run_saved_plan}
  - {do: run_saved_plan}
