seed: 429
start: {kubernetes: with_addresses, document: [{field: pools/0/min_size, to: 1}, {field: pools/0/max_parallel, to: 2}]}
steps:
  - {do: {crash_after_write: 3}}
  - {do: {update: {field: pools/0/size, to: 0}}}
  - {do: {remove: 2}}
