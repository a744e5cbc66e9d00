# The plan replaces each member with a free machine, and the run allocates the member again.
start: {document: [{field: pools/0/rolling_update, to: contract_first}]}
steps:
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
