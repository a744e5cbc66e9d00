# drains keep max_parallel: #3 (apply) sent Cordon for node18 while draining node13
seed: 392
start: {document: [{field: pools/0/size, to: 2}, {field: pools/0/max_parallel, to: 2}], kubernetes: with_provider_ids}
steps:
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}, then: {until: cordon}}
  - {do: interrupt}
  - {do: {cordon: 3}, then: {seconds: 120}}
  - {do: {cordon: 0}, then: {seconds: 120}}
  - {do: revert}
  - {do: apply}
