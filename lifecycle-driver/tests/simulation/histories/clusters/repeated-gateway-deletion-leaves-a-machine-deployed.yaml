# MAAS cannot release the gateway's machine, so the first deletion times out.
start: {own_gateway: true}
steps:
  - {do: delete}
  - {do: {lose_gateway_bmc: 0}}
  - {do: delete_gateway}
  - {do: delete_gateway}
