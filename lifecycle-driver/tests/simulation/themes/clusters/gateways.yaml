# Our own gateway is updated, upgraded and deleted while a cluster uses it.
start:
  own_gateway: true
  gateway: [{maybe: {field: network/pod_cidr, to: 10.200.0.0/16}}]
steps:
  - maybe: {all: [{do: offer_gateway_upgrade}, {do: {accept_updates: gateway}, then: {any: [idle, {seconds: 3000}]}}]}
  - do:
      edit_gateway:
        any:
          - {field: size, to: 3}
          - {field: ntp_servers, to: [ntp.lab.test]}
          - {field: machines/min_cpu, to: 6}
          - {field: machine_management/patch_on_boot, to: true}
  - maybe: {do: {maintain_gateway: 0}}
  - do: {any: [{apply_gateway: {}}, {save_plan: gateway}]}
  - do: {any: [{apply_gateway: {approve: true}}, run_saved_plan, {resize_gateway: 3}]}
    then: {any: [idle, {writes: 1}]}
  - maybe: random_step
  - maybe: {do: delete}
  - maybe: {do: {maintain_gateway: 0}}
  - do: delete_gateway
