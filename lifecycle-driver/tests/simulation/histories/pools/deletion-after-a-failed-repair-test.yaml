seed: 322390
start: {adopted: true, clock_change: forward, document: [{field: pools/0/size, to: 3}, {field: pools/1/size, to: 1}, {field: pools/0/repair/fence, to: true}, {field: maintenance_windows/0/duration_s, to: 2400}, {field: pools/0/image, to: ubuntu/noble}, {field: pools/0/keep_disks, to: null}], kubernetes: with_provider_ids, running: [deployed_by_hand, deployed_by_hand]}
steps:
  - {do: {hang: 1}, then: {seconds: 70}}
  - {do: {corrupt: 4}, then: {writes: 2}}
  - {do: {mark_broken: 1}}
  - {do: resume, then: {seconds: 1000}}
  - {do: watch, then: {writes: 6}}
  - {do: {fail_tests: 3}, then: {seconds: 70}}
  - {do: {edit: {field: pools/0/repair/test_after_s, to: 400}}, then: {writes: 1}}
  - {do: {outage: {after_write: 17, seconds: 20}}, then: {writes: 5}}
  - {do: apply, then: {writes: 11}}
  - {do: {block_evictions: false}, then: {writes: 10}}
  - {do: inspect, then: {seconds: 400}}
  - {do: {update: {field: pools/1/same_machine, to: null}}}
  - {do: watch, then: {seconds: 0}}
  - {do: {hang: 4}, then: {seconds: 1000}}
  - {do: interrupt}
  - {do: interrupt}
  - {do: delete}
