# an update keeps enough machines serving: #3 (apply) sent Cordon for node13 while [node03, node19] were unavailable
seed: 268
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/max_parallel, to: 2}], kubernetes: with_provider_ids}
steps:
  - {do: {taint_new_nodes: 3}}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\ntimezone: UTC\n"}}}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
