seed: 1000627
start: {document: [{field: pools/0/erase, to: quick}]}
steps:
  - {do: revert}
  - {do: delete}
