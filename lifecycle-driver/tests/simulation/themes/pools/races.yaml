# A person changes the very machine that a command is about to change, or pauses the pools at that moment.
start:
  kubernetes: {any: [none, none, with_provider_ids]}
  hook_seconds: {any: [null, null, 100]}
  instant_release: {any: [true, false]}
  document:
    - {field: pools/0/size, to: 3}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
    - maybe: {field: pools/0/max_parallel, to: 2}
steps:
  - times: 3
    of:
      all:
        - do:
            any:
              - update:
                  field: pools/0/user_data
                  to: {any: ["#cloud-config\nlocale: C\n", "#cloud-config\ntimezone: UTC\n"]}
              - {update: {field: pools/0/size, to: {between: [1, 2]}}}
              - {service: {}}
              - {repair_machine: {between: [0, 2]}}
          then: {any: [{lookups: {between: [1, 8]}}, {lookups: {between: [1, 16]}}, {writes: {between: [1, 5]}}]}
        - any:
            - {all: [{do: {tag_for_maintenance: 0}, aimed: true, then: {seconds: 400}}, {do: {end_maintenance: 0}}]}
            - {all: [{do: {tag_for_maintenance: 0}, aimed: true, then: {seconds: 400}}, {do: {end_maintenance: 0}}]}
            - {all: [{do: {lock: 0}, aimed: true, then: {seconds: 400}}, {do: {unlock: 0}}]}
            - {all: [{do: pause, then: {seconds: 400}}, {do: resume}]}
            - {do: {any: [{disown: 0}, {cordon: 0}, {uncordon: 0}, {power_off: 0}, {rename: 0}]}, aimed: true}
            - all:
                - {do: {release_member: 0}, aimed: true, then: {seconds: 0}}
                - {do: {any: [{impersonate: 0}, {allocate_as_other_user: 0}]}, aimed: true}
