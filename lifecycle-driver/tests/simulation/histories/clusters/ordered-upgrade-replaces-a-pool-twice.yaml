# a run removes only the planned nodes: the plan did not mention the second replacement
seed: 352619
start: {document: [{field: update_order, to: [workers]}, {field: workers/1/size, to: 1}, {field: workers/1/skip_update, to: null}]}
steps:
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {update: {field: ntp_servers, to: [ntp.lab.test]}}}
