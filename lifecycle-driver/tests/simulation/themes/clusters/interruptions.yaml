# A creation, update or deletion is killed, loses a response or meets another, and a command follows.
start:
  instant_release: {any: [true, false]}
  document:
    - {maybe: {field: workers/1/size, to: 1}}
    - {maybe: {any: [{field: update_order, to: [workers]}, {field: workers/0/min_size, to: 1}]}}
steps:
  - times: 2
    of:
      all:
        - maybe: {do: {edit: random_edit}}
        - do:
            any:
              - {crash_after_write: {between: [1, 4]}}
              - {lose_response: {between: [1, 4]}}
              - {resize: 3}
              - {trouble: failed_deployments}
        - do:
            any:
              - recreate
              - delete
              - {update: {field: cluster_profile/version, to: '1.1.0'}}
              - {update: {field: workers/0/name, to: batch}}
              - {update: random_edit}
          then: {any: [idle, idle, {writes: 1}]}
        - do: {any: [{apply: {}}, {apply: {approve: true}}, delete, {scale: 2}]}
  - maybe:
      all:
        - {do: {update: {field: ntp_servers, to: [time.lab.test]}}, then: {seconds: {any: [70, 400]}}}
        - {do: interrupt}
        - {do: {apply: {}}}
