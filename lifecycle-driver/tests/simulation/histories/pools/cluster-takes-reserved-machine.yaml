# A redeployment is killed after its release, and the next command creates a cluster.
start:
  running: [deployed_by_hand, deployed_by_hand]
  adopted: true
  document: [{field: pools/0/keep_disks, to: [sdb, sdc]}]
steps:
  - {do: {update: {field: pools/0/size, to: 0}}, then: {until: release}}
  - {do: interrupt, then: {seconds: 70}}
  - {do: apply_cluster}
