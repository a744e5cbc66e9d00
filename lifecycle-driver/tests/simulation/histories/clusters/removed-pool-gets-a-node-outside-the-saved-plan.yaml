seed: 7119
start: {document: [{field: control_plane/size, to: 3}], rules: []}
steps:
  - {do: {edit: {field: workers/0/name, to: batch}}}
  - {do: {save_plan: cluster}}
  - {do: {resize: 1}, then: {seconds: 121}}
  - {do: {resize: 2}, then: {seconds: 55}}
  - {do: run_saved_plan}
