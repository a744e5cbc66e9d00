# apply converges: E_STUCK: E_STUCK: machine pools "lab" are blocked and need intervention; cause: pool "web": the drain of node18 is blocked by pdb shop/web: shop/web-14, shop/web-9; cause: pool "web": node18 is being taken out of service; note: an unreachable node cannot confirm that its pods have terminated; set `on_drain_deadline: force` for the pool to delete the pods, then repeat the same call
seed: 61360
start: {document: [{field: pools/0/keep_disks, to: [sdb]}], kubernetes: with_provider_ids}
steps:
  - {do: {begin_maintenance: 1}}
  - {do: apply}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}
  - {do: {update: {field: pools/0/size, to: 1}}}
  - {do: {end_maintenance: 5}}
  - {do: {power_off: 2}, then: {writes: 11}}
  - {do: {update: {field: pools/1/repair/replace_label, to: ""}}}
