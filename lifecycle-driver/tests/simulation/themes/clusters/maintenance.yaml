# A node is in maintenance before a command that would release it, or enters maintenance during the command.
start:
  document: [{maybe: {field: workers/1/size, to: 1}}, {maybe: {field: update_order, to: [workers]}}]
steps:
  - maybe: {do: {update: {field: cluster_profile/version, to: '1.1.0'}}, then: {writes: {between: [1, 4]}}}
  - do: {any: [{maintain_worker: {between: [0, 2]}}, {maintain_worker: 0}, {begin_maintenance: {between: [0, 3]}}]}
  - times: 3
    of:
      do:
        any:
          - {try: {field: workers/0/name, to: batch}}
          - {try: {field: workers/0/size, to: 1}}
          - {try: {any: [{field: workers/0/machines/min_cpu, to: 6}, {field: ntp_servers, to: [ntp.lab.test]}]}}
          - {any: [{update: {field: workers/1/name, to: null}}, {scale: 1}]}
          - {any: [delete, service, {repair: 0}]}
