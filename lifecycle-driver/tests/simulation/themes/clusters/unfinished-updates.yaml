# An update pauses between nodes, times out or is approved in Palette. Plans and runs follow, some with one more edit.
start:
  document:
    - {field: workers/0/size, to: {any: [2, 3]}}
    - {field: workers/0/node_repave_interval_s, to: {any: [null, 300, 1800, 1800]}}
    - maybe: {field: workers/0/rolling_update, to: contract_first}
steps:
  - {do: wait, then: {seconds: {any: [0, 2000, 2000]}}}
  - any:
      - do: {update: &values {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}
      - &timed_out
        all:
          - do: {deadline: {any: [20000, 60000, 600000, 1500000]}}
          - do:
              update:
                any:
                  - &upgrade {field: cluster_profile/version, to: '1.1.0'}
                  - *values
                  - {field: ntp_servers, to: [ntp.lab.test]}
                  - {field: workers/0/machines/min_cpu, to: 6}
      - *timed_out
      - all:
          - any: [{do: upgrade_profile}, {all: [{do: {crash_after_write: 2}}, {do: {update: *upgrade}}]}]
          - do: {edit: *upgrade}
          - do: approve_repave
      - all:
          - maybe: {do: {trouble: slow_packs}}
          - do: {deadline: {any: [5000, 20000]}}
          - do:
              update:
                any:
                  - {field: addon_profiles/0/version, to: '1.0.0'}
                  - {field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}
  - {do: wait, then: {seconds: {any: [0, 0, 0, 1000, 2500]}}}
  - maybe: {do: {any: [{save_plan: cluster}, {save_plan: cluster}, inspect]}}
  - maybe: {do: {deadline: {any: [300000, 900000]}}}
  - do:
      any:
        - apply: {approve: true}
        - update: {any: [{field: tags, to: ["team:shop"]}, {field: tags, to: ["team:shop"]}, random_edit]}
        - {any: [{apply: {}}, {scale: {any: [2, 3]}}]}
  - do: {save_plan: cluster}
