# Many fields get a value, and then lose it again.
start:
  document: [{times: 6, of: any_edit}]
steps:
  - maybe: {do: customize}
  - {times: 6, of: {do: {edit: any_edit}}}
  - do: {apply: {approve: true}}
  - do: describe
  - do: revert
  - maybe: {do: {apply: {}}}
  - do: {apply: {approve: true}}
