# The pools change between a plan and its run, or during the run.
start:
  kubernetes: {any: [none, none, with_addresses]}
  document:
    - {field: pools/0/min_size, to: 1}
    - maybe: {field: pools/0/size, to: 3}
    - maybe: {any: [{field: pools/0/same_machine, to: true}, {field: pools/0/rolling_update, to: contract_first}]}
steps:
  - do:
      edit:
        any:
          - {field: pools/0/image, to: ubuntu/noble}
          - {field: pools/0/image, to: ubuntu/noble}
          - {field: pools/0/size, to: 1}
          - {field: pools/1/size, to: 2}
  - do: {save_plan: {any: [apply, apply, apply, service, delete]}}
  - do: run_saved_plan_elsewhere
  - maybe: {do: delete_elsewhere}
  - maybe: &drift
      any:
        - {do: {any: [apply, {remove: {between: [0, 2]}}, {mark_broken: 0}, {lock: 0}]}}
        - {all: [{do: {scale: {any: [1, 3]}}}, {maybe: {do: apply}}]}
        - {all: [{do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}, {do: run_outdated_plan}]}
        - {all: [{do: {edit: {field: pools/0/size, to: 0}}}, {do: run_outdated_plan}]}
        - {do: {crash_after_write: {between: [1, 12]}}}
        - random_step
  - {do: run_saved_plan, then: {any: [idle, {writes: {between: [1, 12]}}]}}
  - maybe: *drift
  - do: run_saved_plan
  - do: {edit: {field: pools/0/user_data, to: "#cloud-config\ntimezone: UTC\n"}}
  - do: {save_plan: apply}
  - {do: run_saved_plan, then: {any: [idle, {until: deploy}]}}
  - maybe: *drift
