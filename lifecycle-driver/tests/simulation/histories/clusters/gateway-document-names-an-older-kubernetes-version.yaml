# a feasible plan succeeds: apply_gateway sent 3 writes and ended with Some("E_DOWNGRADE: cannot downgrade the control plane from Kubernetes 1.33.4 to 1.32.8; use Kubernetes 1.33.4 or later")
seed: 373505
start: {}
steps:
  - {do: {edit_gateway: {field: kubernetes_version, to: "1.32.8"}}}
  - {do: offer_gateway_upgrade}
  - {do: {apply_gateway: {approve: true}}}
