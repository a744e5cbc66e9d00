# Documents run at once and compete for few spare machines, while deployments fail or the run is killed.
start:
  machines: {between: [5, 8]}
  erases: {any: [false, false, true]}
  document:
    - {field: run/concurrency, to: {any: [2, 5]}}
    - maybe: {field: run/fail_fast, to: true}
    - maybe: {field: with/blog, to: true}
steps:
  - do: {edit: {field: web/pools/0/image, to: ubuntu/noble}}
  - do: {edit: {field: cluster/workers/0/machines/min_memory_mib, to: 8000}}
  - maybe: {do: {edit: {field: store/pools/0/image, to: ubuntu/noble}}}
  - maybe: {do: {any: [{fail_deployments: 0}, {power_off: {between: [0, 2]}}, {crash_after_write: {between: [1, 20]}}]}}
  - {do: {apply: {approve: true}}, then: {any: [idle, {writes: {between: [1, 20]}}, {until: release}]}}
  - maybe: {do: interrupt, then: {seconds: {any: [0, 400, 4000]}}}
  - do: {apply: {approve: true}}
