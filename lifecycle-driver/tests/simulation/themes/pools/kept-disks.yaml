# Machines whose kept disks MAAS still lists, because they were adopted or got `keep_disks` later.
start:
  running: {any: [[], [deployed_by_hand, deployed_by_hand], [deployed_by_hand, deployed_by_hand, deployed_by_hand]]}
  adopted: true
  instant_release: {any: [true, false]}
  document:
    - {field: pools/0/size, to: 3}
    - maybe: {field: pools/0/same_machine, to: true}
    - maybe: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}
steps:
  - do: {any: [{update: &keep {field: pools/0/keep_disks, to: {any: [[sdb, sdc], [sdb, sdc], [sdc]]}}}, {edit: *keep}]}
  - maybe:
      do: {any: [{crash_after_write: {between: [1, 9]}}, {lose_response: {between: [1, 9]}}, {erase_on_release: true}]}
  - do:
      any:
        - {update: {field: pools/0/size, to: {between: [0, 2]}}}
        - {update: {field: pools/0/size, to: 1}}
        - {update: {field: pools/0/image, to: ubuntu/noble}}
        - {any: [delete, delete_by_name]}
        - {remove: {between: [0, 2]}}
    then: {any: [idle, idle, {until: release}, {writes: {between: [1, 8]}}]}
  - maybe:
      any:
        - random_step
        - {do: interrupt, then: {seconds: 70}}
        - {do: {erase_on_release: true}}
  - do: apply
  - maybe:
      do:
        any:
          - {edit: {field: pools/1/erase, to: quick}}
          - {edit: {field: pools/1/tests, to: [fio]}}
          - {erase_on_release: true}
  - any:
      - {do: {update: {field: pools/1/size, to: {any: [3, 6]}}}}
      - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
      - {do: {update: {field: pools/0/keep_disks, to: [sdb]}}}
      - {do: {borrow: 6}}
  - maybe: {do: {any: [delete_by_name, {update: {field: pools/1/size, to: 0}}]}}
