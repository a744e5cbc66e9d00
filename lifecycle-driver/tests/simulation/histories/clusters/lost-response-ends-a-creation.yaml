# A lost response to the metadata update ended the creation.
seed: 668853615360
start: {document: [{field: addon_profiles/0/packs/0/values, to: "replicas: 2\n"}], rules: [{field: annotations, to: drop}], twin: tenant}
steps:
  - {do: delete}
  - {do: {lose_response: 2}}
  - {aimed: true, do: {apply: {}}}
