seed: 37
start: {}
steps:
  - {do: {connect: without_maas}}
  - {do: {update: {field: workers/0/name, to: batch}}}
