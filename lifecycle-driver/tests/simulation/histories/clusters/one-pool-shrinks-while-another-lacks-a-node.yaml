# a run waits for its nodes: scale sent 0 writes and ended with None
seed: 431438
start: {document: [{field: workers/1/size, to: 1}]}
steps:
  - {do: {resize: 1}, then: {writes: 8}}
  - {do: {delete_node: 2}}
  - {do: {scale: 1}}
