seed: 8
start: {document: [{field: addon_profiles/0/version, to: "1.0.0"}]}
steps:
  - {do: customize_add_on}
  - {do: {update: {field: addon_profiles/0/variables, to: {region: east}}}}
