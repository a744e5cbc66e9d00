# An add-on that a person has customized is updated, upgraded and detached, and the cluster's own packs change.
start:
  document:
    - {field: addon_profiles/0/version, to: '1.0.0'}
    - {maybe: {field: cluster_profile/variables, to: {region: east}}}
  rules:
    - maybe:
        any:
          - {field: removes_unnamed_packs, to: true}
          - {field: annotations, to: {any: [merge, drop]}}
          - {field: masks_defaults, to: true}
steps:
  - do: customize_add_on
  - maybe: {do: customize}
  - times: 3
    of:
      do:
        update:
          any:
            - {field: addon_profiles/0/version, to: '2.0.0'}
            - any:
                - {field: addon_profiles/0/variables, to: {region: east}}
                - {field: addon_profiles/0/packs/0/patch, to: {replicas: 4}}
            - any:
                - {field: cluster_profile/version, to: '1.1.0'}
                - {field: cluster_profile/variables, to: {region: west}}
            - {field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}
            - random_edit
  - do: {any: [describe, {update: {field: addon_profiles/0/name, to: null}}]}
