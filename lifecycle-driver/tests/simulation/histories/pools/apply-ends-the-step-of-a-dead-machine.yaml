seed: 252540
start: {document: [{field: pools/0/keep_disks, to: [sdb]}]}
steps:
  - {do: {crash_before_write: 2}}
  - {do: {erase_on_release: true}}
  - {do: {service: {pool: 0}}}
  - {do: {mark_broken: 4}}
