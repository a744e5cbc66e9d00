seed: 304756
start: {document: [{field: pools/0/keep_disks, to: [sdb]}, {field: pools/0/min_size, to: 1}], kubernetes: with_provider_ids}
steps:
  - {do: {scale: 2}}
  - {do: {crash_before_write: 19}}
  - {do: {disown: 0}}
  - {do: {service: {pool: 0}}}
  - {do: watch_repairs}
  - {do: {scale: 1}}
  - {do: {disown: 4}}
  - {do: {crash_after_write: 16}}
  - {do: {update: {field: pools/0/rolling_update, to: contract_first}}}
  - {do: {scale: 1}}
  - {do: run_saved_plan}
