# no machine is leaked: node13 is Allocated
seed: 64562
start: {document: [{field: pools/0/min_size, to: 1}, {field: pools/0/repair/restart_after_s, to: 60}], kubernetes: with_provider_ids}
steps:
  - {do: {scale: 3}}
  - {do: {repair_machine: 2}}
  - {do: {edit: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {update: {field: pools/0/max_parallel, to: 2}}}
  - {do: {outage: {after_write: 19, seconds: 400}}}
  - {do: delete_by_name}
  - {do: {edit: {field: pools/0/machines/arch, to: amd64/generic}}, then: {seconds: 1000}}
  - {do: {crash_before_write: 3}}
  - {do: {crash_before_write: 5}, then: {seconds: 400}}
  - {do: delete_by_name}
  - {do: {crash_after_write: 9}}
  - {do: {fail_bmc: 4}}
  - {do: {update: {field: pools/0/ready/replace_after_s, to: 600}}}
  - {do: apply}
  - {do: {scale: 1}}
  - {do: {update: {field: pools/1/repair/max_unhealthy, to: 2}}}
