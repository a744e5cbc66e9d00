seed: 83299
start: {adopted: true, hook_seconds: 0, running: [enlisted]}
steps:
  - {do: {disown: 3}}
  - {do: {update: {field: pools/0/size, to: 3}}}
  - {do: {allocate_as_other_user: 1}}
  - {do: {erase_on_release: true}}
  - {do: delete_by_name, then: {seconds: 200}}
  - {do: {fail_bmc: 3}}
  - {do: {adopt: 0}}
