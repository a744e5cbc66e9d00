seed: 201373
start: {adopted: true, clock_change: forward, document: [{field: pools/0/size, to: 3}, {field: pools/0/min_size, to: 1}, {field: pools/0/repair/restart_after_s, to: 60}, {field: pools/1/size, to: 1}], hook_seconds: 100, running: [deployed_by_hand]}
steps:
  - {do: {edit: {field: pools/0/max_size, to: 3}}, then: {seconds: 0}}
  - {do: {erase_on_release: false}, then: {seconds: 20}}
  - {do: {erase_on_release: true}, then: {writes: 6}}
  - {do: {erase_on_release: true}, then: {seconds: 200}}
  - {do: apply, then: {writes: 8}}
  - {do: restore_bmcs}
  - {do: apply, then: {writes: 9}}
  - {do: inspect, then: {writes: 8}}
  - {do: {update: {field: max_concurrent_deploys, to: 1}}, then: {writes: 4}}
  - {do: {release_as_other_user: 5}}
  - {do: {fail_bmc: 2}, then: {writes: 2}}
  - {do: delete_by_name, then: {writes: 8}}
  - {do: {edit: {field: pools/0/size, to: 3}}, then: {writes: 8}}
  - {do: {fail_bmc: 0}}
  - {do: apply}
  - {do: fail_next_hook, then: {seconds: 20}}
  - {do: {erase_on_release: false}, then: {seconds: 0}}
  - {do: fail_next_hook, then: {writes: 7}}
  - {do: delete, then: {writes: 10}}
  - {do: inspect, then: {seconds: 1000}}
  - {do: {allocate_as_other_user: 0}, then: {writes: 5}}
  - {do: apply, then: {seconds: 0}}
  - {do: {edit: {field: pools/0/ready/replace_after_s, to: null}}, then: {writes: 5}}
  - {do: {apply_with_max_lost: 1}, then: {writes: 10}}
