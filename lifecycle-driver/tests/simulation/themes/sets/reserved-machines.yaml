# A redeployment is interrupted after its release, and the directory then needs machines for its cluster.
start:
  machines: {between: [4, 6]}
  document: [{maybe: {field: omit/cluster, to: true}}]
steps:
  - {do: {update: {field: store/pools/0/image, to: ubuntu/noble}}, then: {until: release}}
  - {do: interrupt, then: {seconds: {any: [0, 20, 400]}}}
  - do: {edit: {field: omit, to: null}}
  - do: {edit: {field: cluster/workers/0/size, to: {between: [1, 3]}}}
  - maybe: {do: {edit: {field: web/pools/0/size, to: {between: [0, 2]}}}}
  - any: [{do: {apply: {approve: true}}}, {all: [{do: save_plan}, {do: run_saved_plan}]}]
