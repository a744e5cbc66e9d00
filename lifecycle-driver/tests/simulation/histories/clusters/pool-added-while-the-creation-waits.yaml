seed: 200868
start: {}
steps:
  - {do: recreate, then: {seconds: 70}}
  - {do: {update: {field: workers/1/node_repave_interval_s, to: 30}}}
