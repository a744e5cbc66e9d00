seed: 243924
start: {document: [{field: addon_profiles/0/packs/0/patch, to: {replicas: 4}}, {field: cluster_profile/version, to: "1.1.0"}, {field: ssh_keys, to: null}, {field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}], gateway: [{field: network/pod_cidr, to: "10.200.0.0/16"}, {field: network/pod_cidr, to: "10.200.0.0/16"}], rules: [{field: gateways_have_proxy_values, to: false}, {field: annotations, to: drop}]}
steps:
  - {do: {apply: {}}, then: {writes: 9}}
  - {do: {apply: {}}, then: {writes: 1}}
  - {do: {edit: {field: workers/0/max_size, to: 3}}}
  - {do: {apply: {approve: true}}}
  - {do: {edit: {field: workers/0/machines/min_cpu, to: 4}}}
  - {do: {apply: {}}}
  - {do: {edit: {field: max_lost, to: null}}, then: {seconds: 400}}
  - {do: {update: {field: features/machine_management/patch_on_boot, to: false}}}
  - {do: {edit: {field: features/scan_policy/kube_bench/schedule, to: "0 1 * * 1"}}}
  - {do: {try: {field: control_plane/rolling_update/custom/max_surge, to: 1}}, then: {seconds: 400}}
  - {do: {update: {field: tags, to: null}}, then: {seconds: 1000}}
  - {do: {apply: {approve: true, max_lost: 2}}}
  - {do: {apply: {approve: true, max_lost: 1}}, then: {writes: 5}}
  - {do: {edit: {field: addon_profiles/0/scope, to: null}}, then: {writes: 4}}
  - {do: {try: {field: vm_hosts, to: true}}, then: {writes: 5}}
  - {do: {try: {field: workers/0/on_vm_hosts, to: true}}}
  - {do: service}
  - {do: {edit: {field: tags, to: ["team:shop"]}}}
  - {do: service, then: {writes: 11}}
