# same_machine keeps its members: node02 has left
seed: 60547
start: {adopted: true, document: [{field: pools/0/ready/port, to: 22}, {field: pools/0/ready/replace_after_s, to: 1200}], running: [vm_host]}
steps:
  - {do: {hang: 0}}
  - {do: apply}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {edit: {field: pools/0/keep_disks, to: [sdb]}}}
