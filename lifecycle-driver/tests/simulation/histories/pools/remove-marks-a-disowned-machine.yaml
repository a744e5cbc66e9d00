seed: 1000430
start: {}
steps:
  - {aimed: true, do: {remove: 4}}
  - {do: {update: {field: pools/0/user_data, to: null}}}
  - {do: {disown: 3}, then: {lookups: 2}}
  - {do: {remove: 1}}
