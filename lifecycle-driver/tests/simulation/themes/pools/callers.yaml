# A deadline or a slow reader meets every phase of a restart, a replacement and a scale-down.
start:
  kubernetes: {any: [none, with_provider_ids]}
  hook_seconds: {any: [null, 0, 100]}
  termination_seconds: {any: [0, 100]}
  document: [{field: pools/0/size, to: 3}, {field: pools/0/ready/port, to: 22}, {maybe: random_edit}]
steps:
  - times: 3
    of:
      all:
        - do:
            any:
              - {deadline: {between: [1, 8000]}}
              - {deadline: {between: [8000, 400000]}}
              - {slow_reader: {between: [1, 20]}}
        - do:
            any:
              - {service: {}}
              - {repair_machine: {between: [0, 2]}}
              - {update: {any: [{field: pools/0/image, to: ubuntu/noble}, {field: pools/0/size, to: 2}]}}
