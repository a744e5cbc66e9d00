# drains keep max_parallel: #4 (apply) sent Cordon for node11 while draining node02
seed: 402
start: {document: [{field: pools/0/ready/port, to: 22}], kubernetes: with_addresses}
steps:
  - {do: {break_application: 0}}
  - {do: {update: {field: pools/0/size, to: 3}}, then: {seconds: 400}}
  - {do: {block_evictions: true}}
  - {do: {update: {field: pools/0/size, to: 2}}}
