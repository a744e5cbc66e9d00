seed: 210344
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/image, to: ubuntu/noble}], kubernetes: with_provider_ids}
steps:
  - {do: {lock: 3}}
  - {do: {update: {field: pools/0/image, to: ubuntu/22.04}}, then: {seconds: 70}}
  - {do: {block_evictions: true}}
  - {do: {update: {field: max_lost, to: 1}}}
  - {do: {lock: 5}}
