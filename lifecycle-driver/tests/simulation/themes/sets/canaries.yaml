# Two clusters follow a new profile version with `fail_fast`, while the canary fails or the run is killed.
start:
  document:
    - {field: with/blog, to: true}
    - {field: run/fail_fast, to: true}
    - {field: run/concurrency, to: {any: [2, 5, 5, null]}}
steps:
  - do: {edit: {field: profile/version, to: '1.1.0'}}
  - do: {edit: {field: profile/packs/1/version, to: '1.33.4'}}
  - maybe: {do: {slow_packs: {between: [0, 1]}}}
  - maybe: {do: {any: [{fail_pack: {between: [0, 1]}}, {fail_deployments: {between: [0, 1]}}]}}
  - {do: {apply: {approve: true}}, then: {any: [idle, {writes: {between: [1, 6]}}, {seconds: 600}]}}
  - maybe: {do: interrupt, then: {seconds: {any: [0, 400]}}}
  - do: {apply: {approve: true}}
  - do: {edit: {field: profile/version, to: '1.2.0'}}
  - any: [{do: {apply: {approve: true}}}, {all: [{do: save_plan}, {do: run_saved_plan}]}]
