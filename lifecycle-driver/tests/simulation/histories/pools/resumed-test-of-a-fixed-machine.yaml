# the pools match their document: node13 is Deployed, off, 
seed: 62665
start: {document: [{field: pools/0/keep_disks, to: [sdb]}]}
steps:
  - {do: {crash_after_write: 3}}
  - {do: {service: {test: true}}}
  - {do: {erase_on_release: true}}
  - {do: {mark_broken: 2}}
