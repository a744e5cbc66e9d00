# A pause and a scaled size, while the members that store them are replaced.
start:
  kubernetes: {any: [none, none, with_provider_ids]}
  document:
    - {field: pools/0/min_size, to: 1}
    - {field: pools/0/repair/restart_after_s, to: 60}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
steps:
  - do: {scale: {any: [1, 3]}}
  - do: apply
  - maybe:
      all:
        - {do: {update: {field: pools/0/max_size, to: 4}}}
        - {do: apply}
  - maybe: {do: {delete_tag: {between: [0, 2]}}}
  - maybe: {do: {update: {field: pools/0/image, to: ubuntu/noble}}, then: {writes: {between: [1, 9]}}}
  - do: pause
  - maybe:
      do:
        any:
          - {power_off: 0}
          - {remove: 0}
          - {mark_broken: 0}
          - {request_restart: 0}
          - {disown: 0}
          - {hang: 0}
          - {request_replacement: 0}
      then: {seconds: 400}
  - do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}
  - do: {any: [{service: {}}, {repair_machine: 0}]}
  - {do: {any: [repair, watch, watch_repairs]}, then: {seconds: 400}}
  - do: interrupt
  - do: resume
  - do: apply
  - do: {any: [describe, inspect]}
  - maybe:
      all:
        - {do: {any: [watch, watch_repairs]}, then: {seconds: 70}}
        - {do: pause}
        - {do: {hang: 0}, then: {seconds: 400}}
