seed: 232784
start: {hook_seconds: 100}
steps:
  - {do: {update: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {update: {field: pools/0/size, to: 1}}, then: {writes: 5}}
  - {do: {delete_tag: 3}}
