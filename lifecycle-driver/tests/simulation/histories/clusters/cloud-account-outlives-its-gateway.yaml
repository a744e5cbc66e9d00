seed: 200098
start: {own_gateway: true}
steps:
  - {do: {crash_before_write: 9}}
  - {do: {trouble: gateway_down}}
  - {do: {crash_before_write: 14}}
  - {do: recreate}
  - {do: delete_gateway}
  - {do: {apply_gateway: {approve: true}}}
