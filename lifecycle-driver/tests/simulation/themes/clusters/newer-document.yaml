# A colleague applies a newer document while a run waits, or while its caller is busy with an event.
start:
  document: [{maybe: random_edit}]
steps:
  - times: 2
    of:
      all:
        - maybe: {do: {slow_reader: {between: [5, 120]}}}
        - do: {update: {any: [{field: workers/0/size, to: 3}, {field: cluster_profile/version, to: '1.1.0'}, random_edit]}}
          then: {any: [{writes: {between: [1, 4]}}, {seconds: {between: [5, 400]}}]}
        - do: {edit: {any: [{field: tags, to: ["team:shop"]}, {field: workers/0/labels, to: {lab.test/tier: gold}}]}}
        - maybe: {do: {deadline: {between: [1000, 9000]}}}
        - do: {update: random_edit}
