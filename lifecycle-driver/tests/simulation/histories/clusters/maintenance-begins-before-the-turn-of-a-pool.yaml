# a machine in maintenance is not released: maintenance was checked only at the start of the run
seed: 360033
start: {document: [{field: update_order, to: [canary]}, {field: workers/1/size, to: 1}, {field: workers/1/skip_update, to: null}]}
steps:
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}, then: {seconds: 70}}
  - {do: {begin_maintenance: 1}}
