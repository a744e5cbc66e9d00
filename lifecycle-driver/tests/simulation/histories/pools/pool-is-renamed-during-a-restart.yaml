seed: 82516
start: {}
steps:
  - {do: {crash_after_write: 2}}
  - {do: {service: {pool: 0}}}
  - {do: {edit: {field: pools/0/name, to: cache}}}
