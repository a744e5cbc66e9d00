# a run allocates the planned number of machines: apply allocated 2 instead of 1
seed: 51771
start: {}
steps:
  - {do: {crash_before_write: 3}}
  - {do: {update: {field: pools/1/size, to: 2}}}
  - {do: {erase_on_release: true}}
  - {do: {update: {field: pools/1/keep_disks, to: [sdb]}}}
