# Repairs that fence a node, while people power its machine on, taint it or pause the pools.
start:
  kubernetes: {any: [with_provider_ids, with_addresses]}
  document:
    - {field: pools/0/size, to: 4}
    - {field: pools/0/repair/fence, to: true}
    - {field: pools/0/repair/max_unhealthy, to: "100%"}
    - maybe: {field: pools/0/ready/replace_after_s, to: 2400}
steps:
  - times: 3
    of: {do: {customize: {between: [0, 3]}}}
  - times: 4
    of:
      all:
        - do:
            any:
              - {hang: {between: [0, 3]}}
              - {hang: {between: [0, 3]}}
              - {hang: {between: [0, 3]}}
              - {power_off: 0}
              - {break_kubelet: 0}
          then: {seconds: 70}
        - maybe: {do: {hang: 0}, then: {seconds: 70}}
        - any:
            - {do: {any: [watch, watch_repairs]}, then: {seconds: 1000}}
            - {do: watch_repairs, then: {until: unfence}}
            - all:
                - {do: watch_repairs, then: {until: power_off}}
                - {do: wait, then: {lookups: {between: [1, 8]}}}
                - do: {any: [{power_on: 0}, {power_on: 0}, {power_on: 0}, {taint_out_of_service: 0}, {lose_bmc: 0}]}
                  aimed: true
                  then: {until: unfence}
        - {do: interrupt, then: {seconds: 70}}
  - maybe:
      all:
        - {do: {hang: 0}, then: {seconds: 70}}
        - {do: watch_repairs, then: {until: fence}}
        - do: {any: [{lose_bmc: 0}, {tag_for_maintenance: 0}, {lock: 0}, {cordon: 0}]}
          aimed: true
          then: {seconds: 2400}
        - {do: {any: [restore_bmcs, {power_on: 0}]}, then: {seconds: 1000}}
