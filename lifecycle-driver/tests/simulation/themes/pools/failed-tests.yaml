# Hardware tests of new machines, of a rolling restart and of a repair, some of which fail.
start:
  kubernetes: {any: [none, with_provider_ids]}
  hook_seconds: {any: [null, null, 100]}
  document:
    - {field: pools/0/ready/port, to: 22}
    - maybe: {field: pools/0/tests, to: [memtester]}
    - maybe: {field: pools/0/repair/test_after_s, to: 400}
    - maybe: {field: pools/0/ready/replace_after_s, to: 2400}
    - maybe: {field: pools/0/keep_disks, to: [sdb, sdc]}
steps:
  - maybe: {do: {fail_tests: {between: [0, 2]}}}
  - maybe: {do: {crash_after_write: {between: [2, 8]}}}
  - any:
      - {do: {service: {test: true}}, then: {any: [idle, {until: test}]}}
      - {all: [{do: {corrupt: 0}}, {do: watch, then: {seconds: 1500}}]}
  - maybe: random_step
  - do: {any: [{update: {field: pools/0/size, to: 3}}, {service: {test: true}}, {remove: 0}]}
  - do: {any: [apply, {service: {}}]}
