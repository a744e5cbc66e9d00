# Our own gateway is upgraded, with a machine in maintenance or an interruption.
start:
  own_gateway: true
  gateway: [{maybe: {field: network/pod_cidr, to: 10.200.0.0/16}}, {maybe: {field: size, to: 3}}]
steps:
  - do: offer_gateway_upgrade
  - maybe: {do: {maintain_gateway: 0}}
  - do: upgrade_gateway
    then: {any: [idle, {writes: 1}, {seconds: 900}]}
  - maybe: {do: interrupt}
  - maybe: random_step
  - do: upgrade_gateway
