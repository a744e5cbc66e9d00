# The servers or the directory change between a plan and its run, or the run is interrupted and resumed.
start:
  empty: {any: [false, false, true]}
steps:
  - times: 2
    of:
      all:
        - do: {edit: {any: [{field: profile/version, to: {any: ['1.1.0', '1.2.0']}}, {field: cluster/workers/0/size, to: 2}]}}
        - do: {edit: {field: {any: [web/pools/0/image, store/pools/0/image]}, to: ubuntu/noble}}
        - maybe: {do: {edit: random_edit}}
        - do: save_plan
        - maybe:
            do: {any: [publish_profile, {allocate: 0}, {edit: random_edit}, {crash_after_write: {between: [1, 20]}}]}
        - {do: run_saved_plan, then: {any: [idle, {writes: {between: [1, 20]}}]}}
        - maybe: {do: interrupt, then: {seconds: {any: [0, 400, 4000]}}}
        - do: run_saved_plan
