# A lost response to the creation of the cloud account ended the installation.
seed: 144
start: {}
steps:
  - {do: {lose_response: 1}}
  - {aimed: true, do: {apply_gateway: {}}}
