# A watch is already running when a restriction begins, and then a failure, a request or an edit arrives.
start:
  kubernetes: {any: [none, with_provider_ids, with_provider_ids]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: pools/0/min_size, to: 1}
    - {field: pools/0/ready/port, to: 22}
    - maybe: {field: pools/0/ready/replace_after_s, to: 600}
    - any: [{field: pools/0/repair/restart_after_s, to: 60}, {field: pools/0/repair/power_cycle_after_s, to: 300}, any_edit]
steps:
  - {do: {any: [watch, watch, watch_repairs]}, then: {seconds: 70}}
  - do:
      any:
        - pause
        - pause
        - {any: [{begin_maintenance: 1}, {lock: 1}, {cordon: 1}, {disown: 1}]}
        - {edit: {any: [{field: max_lost, to: 1}, {field: maintenance_windows/0/days, to: [tue]}]}}
    then: {seconds: 70}
  - times: 2
    of:
      do:
        any:
          - {any: [{hang: 1}, {stop_application: 1}, {corrupt: 1}]}
          - {any: [{request_restart: 1}, {request_replacement: 1}, {remove: 1}]}
          - {any: [{scale: 1}, {edit: {field: pools/0/image, to: ubuntu/noble}}]}
      then: {seconds: 1000}
  - {do: {any: [resume, {end_maintenance: 0}, {unlock: 0}]}, then: {seconds: 400}}
  - do: interrupt
