# A cluster, `borrow` and another user compete for the machines of a pool. One member may be a composed VM.
start:
  running: {any: [[deployed_by_hand, deployed_by_hand], [composed_vm], [deployed_by_hand, composed_vm]]}
  adopted: true
  instant_release: {any: [true, false]}
  kubernetes: {any: [none, with_addresses]}
  document:
    - any: [{field: pools/0/keep_disks, to: [sdb, sdc]}, {field: pools/0/same_machine, to: true}, random_edit]
steps:
  - maybe:
      do: {any: [apply_cluster, {allocate_as_other_user: 0}, {impersonate: 0}, {disown: 0}, {disown: 1}]}
      then: {any: [idle, {seconds: 70}]}
  - do:
      any: [{update: {field: pools/0/image, to: ubuntu/noble}}, {update: {field: pools/0/size, to: 1}}, delete_by_name]
    then: {any: [idle, {until: release}, {until: release}]}
  - maybe: {do: interrupt, then: {seconds: 70}}
  - do: {any: [apply_cluster, {borrow: {between: [1, 5]}}, {allocate_as_other_user: {between: [0, 5]}}]}
    aimed: true
    then: {any: [idle, {writes: 3}]}
  - maybe: random_step
  - do: {any: [apply, {service: {}}]}
  - do: delete_elsewhere
