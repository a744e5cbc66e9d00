seed: 80728
start: {}
steps:
  - {do: install_gateway}
  - {do: delete_gateway, then: {seconds: 70}}
  - {do: install_gateway}
