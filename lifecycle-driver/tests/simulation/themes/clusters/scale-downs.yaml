# Scale-downs by name and by count, and removed pools, against `max_lost`.
start:
  instant_release: {any: [true, false]}
  document:
    - {field: workers/0/size, to: 5}
    - maybe: {field: workers/1/size, to: 1}
steps:
  - do: {edit: {field: max_lost, to: {any: [1, 1, 2, "50%"]}}}
  - times: 4
    of:
      all:
        - do: {edit_to_remove: {between: [0, 3]}}
        - maybe:
            any:
              - {do: {any: [{crash_after_write: 1}, {lose_response: 1}]}}
              - {do: {edit: {field: workers/1/name, to: null}}}
        - any: [{do: {apply: {}}}, {all: [{do: {save_plan: cluster}}, {do: run_saved_plan}]}]
  - do: {update: {any: [{field: workers/0/name, to: batch}, {field: workers/0/machines/min_cpu, to: 6}]}}
