# max_lost holds: the second replacement was not counted
seed: 352619
start: {document: [{field: max_lost, to: 4}, {field: update_order, to: [workers]}, {field: workers/1/size, to: 1}, {field: workers/1/skip_update, to: null}]}
steps:
  - {do: {edit: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {update: {field: ntp_servers, to: [ntp.lab.test]}}}
