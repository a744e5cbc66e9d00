seed: 302212
start: {document: [{field: pools/0/size, to: 3}]}
steps:
  - {do: {crash_before_write: 4}}
  - {do: {service: {max_parallel: 2, test: true}}}
  - {do: {edit: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {update: {field: pools/1/ready/port, to: null}}}
