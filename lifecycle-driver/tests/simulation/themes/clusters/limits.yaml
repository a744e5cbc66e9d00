# Replacements against `max_lost`, in ordered and skipping pools, and documents that are blocked.
start:
  document:
    - maybe: {field: workers/1/size, to: 1}
    - maybe: {any: [{field: update_order, to: [workers]}, {field: workers/0/skip_update, to: true}]}
    - maybe: {field: workers/0/rolling_update, to: contract_first}
steps:
  - do: {edit: {field: max_lost, to: {any: [1, 2, 3, 4, "100%"]}}}
  - do: {update: {any: [{field: cluster_profile/version, to: '1.1.0'}, {field: workers/0/machines/min_cpu, to: 6}]}}
    then: {any: [idle, {writes: {between: [1, 4]}}]}
  - maybe: {any: [{do: {any: [{resize: 3}, upgrade_profile, {delete_node: 0}]}}, random_step]}
  - do: {update: {any: [{field: workers/0/skip_update, to: null}, {field: ntp_servers, to: [ntp.lab.test]}]}}
  - do: {try: {field: workers/0/size, to: 50}}
  - do:
      update:
        any:
          - {field: workers/0/machines/resource_pool, to: pool-a}
          - {field: domain, to: maas}
          - {field: max_lost, to: 0}
