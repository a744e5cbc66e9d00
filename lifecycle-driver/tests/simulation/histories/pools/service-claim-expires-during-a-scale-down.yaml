seed: 301529
start: {hook_seconds: 100}
steps:
  - {do: {crash_after_write: 1}}
  - {do: {service: {max_parallel: 2, pool: 0}}}
  - {do: {crash_before_write: 5}}
  - {do: {update: {field: pools/0/size, to: 2}}, then: {seconds: 200}}
  - {do: {edit: {field: pools/0/same_machine, to: null}}, then: {seconds: 200}}
  - {do: {service: {max_parallel: 2}}}
  - {do: {update: {field: pools/0/size, to: 1}}}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}
  - {do: {crash_before_write: 10}}
  - {do: {service: {}}}
  - {do: {update: {field: pools/1/size, to: 1}}}
