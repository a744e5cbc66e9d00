# The upgrade times out, and the document gains a tag before the command is repeated.
start: {document: [{field: workers/0/node_repave_interval_s, to: 300}, {field: workers/0/rolling_update, to: contract_first}]}
steps:
  - {do: {deadline: 60000}}
  - {do: {update: {field: cluster_profile/version, to: '1.1.0'}}}
  - {do: {update: {field: tags, to: ["team:shop"]}}}
