seed: 101961
start: {document: [{field: pools/0/size, to: 3}], kubernetes: with_provider_ids}
steps:
  - {do: {update: {field: pools/0/erase, to: quick}}}
  - {do: {lose_bmc: 4}}
  - {do: {edit: {field: maintenance_windows/0/days, to: [tue]}}}
  - {do: delete_by_name}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
