seed: 81553
start: {document: [{field: pools/1/size, to: 1}], kubernetes: with_provider_ids, running: [deployed_by_hand, deployed_by_hand]}
steps:
  - {do: {edit: {field: pools/0/size, to: 0}}}
  - {do: {update: {field: pools/0/image, to: ubuntu/jammy}}}
  - {do: {begin_maintenance: 2}}
  - {do: {begin_maintenance: 2}}
  - {do: apply}
  - {do: watch}
  - {do: watch}
  - {do: {mark_broken: 2}}
  - {do: {end_maintenance: 2}}
  - {do: {update: {field: pools/1/machines/availability_zones, to: [default]}}}
  - {do: watch}
  - {do: {crash_before_write: 8}}
  - {do: {service: {max_parallel: 2}}}
  - {do: {mark_broken: 0}}
