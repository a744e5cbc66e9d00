seed: 81490
start: {}
steps:
  - {do: {edit_gateway: {field: machines/tags, to: [ssd]}}}
  - {do: {apply_gateway: {approve: true}}}
