seed: 1
start: {own_gateway: true}
steps:
  - {do: {edit_gateway: {field: size, to: 3}}}
  - {do: {edit_gateway: {field: domain, to: maas}}}
  - {do: {apply_gateway: {approve: true}}}
