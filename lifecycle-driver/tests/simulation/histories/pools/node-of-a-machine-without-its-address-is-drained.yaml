seed: 84937
start: {document: [{field: pools/0/keep_disks, to: [sdb]}, {field: pools/0/min_size, to: 1}], hook_seconds: 400, kubernetes: with_addresses}
steps:
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}, then: {seconds: 200}}
  - {do: {update: {field: pools/0/size, to: 0}}, then: {writes: 5}}
  - {do: {lock: 1}, then: {seconds: 70}}
  - {do: delete_by_name, then: {seconds: 1000}}
  - {do: {mark_broken: 0}}
