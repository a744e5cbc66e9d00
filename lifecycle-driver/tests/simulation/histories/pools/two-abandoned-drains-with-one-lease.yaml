seed: 232307
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/keep_disks, to: [sdb]}], hook_seconds: 400}
steps:
  - {do: {crash_after_write: 2}}
  - {do: {edit: {field: pools/0/size, to: 1}}}
  - {do: {update: {field: pools/0/image, to: ubuntu/jammy}}}
  - {do: apply, then: {seconds: 400}}
  - {do: {crash_after_write: 5}}
  - {do: {mark_broken: 0}}
  - {do: {crash_after_write: 3}}
  - {do: {outage: {after_write: 2, seconds: 400}}}
  - {do: delete_by_name}
  - {do: {update: {field: pools/1/machines/availability_zones, to: [default]}}}
