seed: 304187
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/keep_disks, to: [sdb]}, {field: pools/1/size, to: 1}, {field: pools/0/repair/fence, to: true}], kubernetes: with_provider_ids}
steps:
  - {do: watch}
  - {do: {lose_bmc: 2}, then: {seconds: 400}}
  - {do: {power_off: 5}, then: {writes: 1}}
  - {do: {repair_machine: 1}, then: {writes: 4}}
  - {do: {begin_maintenance: 1}}
