# Profile documents and published updates, for a cluster that has overrides.
start:
  document:
    - {field: addon_profiles/0/version, to: {any: ['1.0.0', '2.0.0']}}
    - {field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}
    - maybe: {field: addon_profiles/0/packs/0/patch, to: {replicas: 4}}
    - maybe: {field: cluster_profile/packs/0/presets, to: [cross-subnet]}
    - maybe: {field: cluster_profile/packs/1/append, to: {kubeadmconfig: {preKubeadmCommands: [sync]}}}
  rules: [{maybe: {field: removes_unnamed_packs, to: true}}, {maybe: {field: masks_defaults, to: true}}]
steps:
  - {do: {edit_profile: 1400}, then: {seconds: 70}}
  - do: {accept_updates: cluster}
  - {do: {edit_profile: 1450}, then: {seconds: 70}}
  - maybe: {do: {update: random_edit}}
  - do: {accept_updates: cluster}
  - {do: {edit_profile: 1400}, then: {seconds: 70}}
  - do: {accept_updates: cluster}
  - times: 3
    of:
      all:
        - do: {update_profile: {field: version, to: {any: ['1.0.0', '2.0.0', '3.0.0']}}}
        - do: {any: [{update_profile: {field: packs/0/values, to: "replicas: 5\n"}}, delete_profile]}
  - do: {update: {any: [{field: cluster_profile/version, to: '1.1.0'}, {field: addon_profiles/0/version, to: '3.0.0'}]}}
