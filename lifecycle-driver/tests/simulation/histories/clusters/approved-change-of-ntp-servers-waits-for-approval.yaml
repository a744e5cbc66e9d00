# Palette holds a change that is not in a profile until the repave is approved.
start: {rules: [{field: every_repave_needs_approval, to: true}]}
steps:
  - {do: {update: {field: ntp_servers, to: [ntp.lab.test]}}}
