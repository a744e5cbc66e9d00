# a run takes down exactly the planned machines: apply took down node11
seed: 56
start: {document: [{field: pools/0/ready/port, to: 22}], kubernetes: with_addresses}
steps:
  - {do: {break_application: 0}}
  - {do: {update: {field: pools/0/size, to: 3}}, then: {seconds: 400}}
  - {do: {block_evictions: true}}
  - {do: {update: {field: pools/0/size, to: 2}}}
  - {aimed: true, do: {block_evictions: false}}
