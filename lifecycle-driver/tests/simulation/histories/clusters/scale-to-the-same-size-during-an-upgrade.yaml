# The pool already has the requested size, but Palette has yet to replace its nodes.
start: {}
steps:
  - {do: {deadline: 60000}}
  - {do: {update: {field: cluster_profile/version, to: '1.1.0'}}}
  - {do: {scale: 2}}
