seed: 1
start: {own_gateway: true}
steps:
  - {do: {update_gateway: {field: size, to: 3}}}
