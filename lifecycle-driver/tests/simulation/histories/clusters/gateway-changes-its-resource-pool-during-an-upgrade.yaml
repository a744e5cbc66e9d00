seed: 1020
start: {own_gateway: true}
steps:
  - {do: offer_gateway_upgrade}
  - {do: {accept_updates: gateway}, then: {seconds: 200}}
  - {do: {update_gateway: {field: machines/resource_pool, to: pool-a}}}
