# An approved update is killed, and its stored approval meets the same or another change.
start:
  rules: [{maybe: {field: repaves_only_for_node_values, to: true}}]
steps:
  - {do: {crash_after_write: {between: [2, 3]}}}
  - do:
      update: &replacing
        any:
          - {field: workers/0/machines/min_cpu, to: 6}
          - {field: workers/0/machines/min_memory_mib, to: 10000}
          - {field: ntp_servers, to: [ntp.lab.test]}
          - {field: cluster_profile/version, to: '1.1.0'}
          - {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}
  - {do: wait, then: {seconds: {any: [0, 1000, 3000, 3000]}}}
  - any: [{do: {edit: *replacing}}, {do: {edit: *replacing}}, {do: upgrade_profile}, {do: {edit: random_edit}}]
  - do: {any: [{apply: {}}, {apply: {}}, {apply: {}}, {scale: 3}]}
  - maybe: random_step
