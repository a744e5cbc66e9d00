# Updates of every kind, after another person has added settings that no document has.
start:
  document: [{maybe: random_edit}, {maybe: random_edit}]
  rules: [{maybe: {field: annotations, to: merge}}, {maybe: {field: removes_unnamed_packs, to: true}}]
steps:
  - do: customize
  - times: 3
    of: {do: {edit: random_edit}}
  - maybe: {do: {lose_response: {between: [1, 4]}}}
  - do: {update: {any: [{field: workers/0/size, to: 3}, {field: workers/0/labels, to: {lab.test/tier: gold}}]}}
  - do: {update: {any: [{field: tags, to: ["team:shop"]}, {field: description, to: Checkout}, random_edit]}}
  - do: {any: [{scale: 1}, {update: {field: addon_profiles/0/version, to: '1.0.0'}}]}
  - do: {update: {any: [{field: addon_profiles/0/name, to: null}, random_edit]}}
  - do: describe
