seed: 240977
start: {document: [{field: workers/1/size, to: 3}, {field: max_lost, to: null}, {field: max_lost, to: 1}], rules: [{field: annotations, to: drop}, {field: masks_defaults, to: true}, {field: removes_unnamed_packs, to: true}, {field: annotations, to: merge}]}
steps:
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}, then: {seconds: 1000}}
  - {do: {try: {field: workers/1/size, to: 50}}, then: {writes: 9}}
  - {do: {update: {field: workers/0/min_size, to: 1}}, then: {seconds: 200}}
  - {do: {edit: {field: workers/0/remove_first, to: null}}, then: {seconds: 400}}
  - {do: resubmit_and_abort, then: {seconds: 70}}
  - {do: service}
  - {do: {update: {field: control_plane/machines/min_cpu, to: 4}}, then: {seconds: 0}}
  - {do: {try: {field: cloud_account/name, to: second-account}}, then: {writes: 5}}
  - {do: {apply: {approve: true}}, then: {seconds: 400}}
  - {do: service}
  - {do: {update: {field: workers/0/size, to: 2}}}
  - {do: {update: {field: control_plane/allow_workloads, to: true}}, then: {writes: 7}}
  - {do: {update: {field: workers/1/labels, to: {lab.test/tier: gold}}}}
  - {do: service}
  - {do: service, then: {writes: 9}}
  - {do: {fail_deployment: 2}}
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}, then: {seconds: 20}}
  - {do: {try: {field: network/vip, to: "10.10.0.250"}}}
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}}
  - {do: {fail_deployment: 5}}
  - {do: {update: {field: workers/0/rolling_update, to: contract_first}}}
  - {do: service}
  - {do: service, then: {seconds: 1000}}
  - {do: {fail_deployment: 5}, then: {writes: 4}}
  - {do: {apply: {}}, then: {seconds: 20}}
  - {do: service}
