# Many fields get a value, and then lose it again.
start:
  kubernetes: {any: [none, with_provider_ids]}
  document: [{times: 4, of: any_edit}]
steps:
  - {times: 3, of: {do: {edit: any_edit}}}
  - do: apply
  - do: {any: [describe, {service: {}}, {scale: 1}]}
  - do: revert
  - do: {any: [apply, apply, delete]}
