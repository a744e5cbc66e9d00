# apply converges: INVALID_INPUT: INVALID_INPUT: 3 problems:
#   1:48: INVALID_INPUT: cannot release node13: disk "sdb" in `keep_disks` not found; disks: sda (correct the name in `keep_disks`, or move the machine to a pool without that disk)
#   1:48: INVALID_INPUT: cannot release node18: disk "sdb" in `keep_disks` not found; disks: sda (correct the name in `keep_disks`, or move the machine to a pool without that disk)
#   1:175: E_STUCK: cannot scale down: node13 is kept, because the disks in `keep_disks` cannot be protected (resolve the reason why the node is being kept)
seed: 51332
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/keep_disks, to: [sdb]}]}
steps:
  - {do: {lock: 0}}
  - {do: {update: {field: pools/0/same_machine, to: null}}}
  - {do: {delete_tag: 2}}
  - {do: {power_off: 0}}
  - {do: {edit: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {edit: {field: pools/0/size, to: 1}}}
