# The run that attaches the add-on times out before its pack is installed.
start: {}
steps:
  - {do: {deadline: 20000}}
  - {do: {update: {field: addon_profiles/0/version, to: '1.0.0'}}}
  - {do: {save_plan: cluster}}
