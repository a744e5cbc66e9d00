# a feasible plan succeeds: apply sent 2 writes and ended with OUTCOME_UNKNOWN
seed: 223
start: {}
steps:
  - {do: {edit: {field: addon_profiles/0/version, to: "2.0.0"}}}
  - {do: {lose_response: 2}}
  - {do: {update: {field: workers/0/size, to: 3}}}
