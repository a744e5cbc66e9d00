seed: 1000265
start: {rules: [{field: gateway_resize, to: cloud_config}]}
steps:
  - {do: {update_gateway: {field: machines/tags, to: [ssd]}}}
