seed: 80728
start: {}
steps:
  - {do: {apply_gateway: {approve: true}}}
  - {do: delete_gateway, then: {seconds: 70}}
  - {do: {apply_gateway: {approve: true}}}
