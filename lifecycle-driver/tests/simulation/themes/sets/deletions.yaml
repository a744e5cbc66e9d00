# The directory is deleted while one of its documents is blocked, with and without a saved plan.
start:
  document: [{maybe: {field: web/pools/0/size, to: 2}}]
steps:
  - any:
      - {all: [{do: {lock: {between: [0, 3]}}}, {do: delete}, {do: {unlock: 0}}]}
      - {all: [{do: {edit: {field: omit/cluster, to: true}}}, {do: delete}, {do: {edit: {field: omit, to: null}}}]}
  - do: save_deletion_plan
  - maybe: {do: {any: [{update: {field: web/pools/0/size, to: 3}}, {crash_after_write: {between: [1, 8]}}]}}
  - {do: run_saved_plan, then: {any: [idle, {writes: {between: [1, 8]}}]}}
  - maybe: {do: interrupt, then: {seconds: {any: [0, 400]}}}
  - do: run_saved_plan
