# Repairs that a label or a failure starts, against windows, limits, kept disks and missing power control.
start:
  kubernetes: {any: [with_provider_ids, with_addresses]}
  manual_power: {any: [false, false, true]}
  running: {any: [[], [deployed_by_hand, deployed_by_hand]]}
  adopted: true
  hook_seconds: {any: [null, 0]}
  termination_seconds: {any: [0, 100]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: pools/0/repair/restart_after_s, to: 60}
    - {field: pools/0/repair/power_cycle_after_s, to: 300}
    - maybe: {field: maintenance_windows/0/days, to: [tue]}
    - maybe:
        any:
          - {field: pools/0/keep_disks, to: [sdb, sdc]}
          - {field: pools/0/repair/fence, to: true}
          - {field: max_lost, to: 0}
    - maybe: {field: pools/0/ready/replace_after_s, to: 600}
    - maybe: {field: pools/0/ready/port, to: 22}
steps:
  - times: {between: [1, 3]}
    of:
      do:
        any:
          - {request_restart: {between: [0, 2]}}
          - {request_restart: {between: [0, 2]}}
          - {request_replacement: {between: [0, 2]}}
          - {any: [{corrupt: 0}, {break_kubelet: 1}, {stop_application: 2}]}
          - {any: [{cordon: 0}, {lock: 1}, {tag_for_maintenance: 2}, {block_evictions: true}, {lose_bmc: 0}]}
  - do: {any: [watch, watch_repairs, repair]}
    then: {any: [{seconds: 1000}, {seconds: 4000}, {until: cordon}, {until: power_off}]}
  - maybe:
      do: {any: [pause, {uncordon: 0}, {power_on: 0}, {tag_for_maintenance: 0}]}
      aimed: true
      then: {seconds: 1000}
  - do: interrupt
