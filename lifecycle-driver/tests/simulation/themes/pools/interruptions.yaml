# A command is killed after one kind of request, and the same or another command follows.
start:
  kubernetes: {any: [none, none, with_provider_ids]}
  instant_release: {any: [true, false]}
  document:
    - maybe: {any: [{field: pools/0/rolling_update, to: contract_first}, {field: pools/0/keep_disks, to: [sdb, sdc]}]}
    - maybe: {any: [{field: pools/0/tests, to: [memtester]}, {field: pools/0/erase, to: quick}]}
steps:
  - times: 2
    of:
      all:
        - maybe: {do: {any: [{fail_deployments: 1}, {lose_response: {between: [1, 6]}}]}}
        - any:
            - do: {update: {any: [{field: pools/0/size, to: 4}, {field: pools/1/size, to: 2}]}}
              then: {until: {any: [allocate, allocate, annotate, deploy]}}
            - do: {update: {any: [{field: pools/0/image, to: ubuntu/noble}, {field: pools/0/size, to: 1}]}}
              then: {until: {any: [allocate, deploy, cordon, release, delete_node]}}
            - do: {any: [delete, {service: {}}, {service: {test: true}}, {begin_maintenance: 0}]}
              then: {writes: {between: [1, 8]}}
        - {do: interrupt, then: {seconds: {any: [0, 70, 400, 1000]}}}
        - do:
            any:
              - apply
              - apply
              - delete
              - delete_by_name
              - {update: {field: pools/0/size, to: 2}}
              - {update: {field: pools/0/image, to: ubuntu/jammy}}
