seed: 235293
start: {kubernetes: with_provider_ids}
steps:
  - {do: {remove: 3}}
  - {do: {crash_after_write: 14}}
  - {do: {update: {field: pools/0/size, to: 1}}}
  - {do: {service: {max_parallel: 2}}}
  - {do: {lock: 4}}
  - {do: {power_off: 3}}
  - {do: {service: {max_parallel: 2}}}
  - {do: {power_off: 3}}
