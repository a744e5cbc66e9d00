# a feasible plan succeeds: apply_gateway sent 0 writes and ended with Some("STATE_CONFLICT: another client changed cluster \"shop-gateway\" during the update; still to change: pool control-plane: min_cpu 4 → 6 (replaces nodes); apply the document again to overwrite the other change, or add that change to the document")
seed: 372330
start: {own_gateway: true}
steps:
  - {do: {edit_gateway: {field: machines/min_cpu, to: 6}}}
  - {do: offer_gateway_upgrade}
  - {do: {accept_updates: gateway}, then: {writes: 11}}
  - {do: {update_profile: {field: packs/0/patch, to: null}}, then: {seconds: 200}}
  - {do: inspect}
  - {do: {apply_gateway: {approve: true}}}
