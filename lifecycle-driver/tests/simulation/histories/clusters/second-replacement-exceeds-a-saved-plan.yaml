# a saved plan holds: the second replacement was not counted
seed: 352619
start: {document: [{field: update_order, to: [workers]}, {field: workers/1/size, to: 1}, {field: workers/1/skip_update, to: null}]}
steps:
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {edit: {field: ntp_servers, to: [ntp.lab.test]}}}
  - {do: {save_plan: cluster}}
  - {do: run_saved_plan}
