# MAAS cannot release a machine of the removed pool, so the first run times out.
start: {}
steps:
  - {do: {lose_worker_bmc: 0}}
  - {do: {deadline: 1800000}}
  - {do: {update: {field: workers/0/name, to: batch}}}
  - {do: {deadline: 1800000}}
  - {do: {apply: {approve: true}}}
