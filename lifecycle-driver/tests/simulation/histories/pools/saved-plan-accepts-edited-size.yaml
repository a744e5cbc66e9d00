# The plan replaces three machines. Its run releases two of them for good.
start: {document: [{field: pools/0/min_size, to: 1}, {field: pools/0/size, to: 3}]}
steps:
  - {do: {edit: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {save_plan: apply}}
  - {do: {edit: {field: pools/0/size, to: 1}}}
  - {do: run_outdated_plan}
