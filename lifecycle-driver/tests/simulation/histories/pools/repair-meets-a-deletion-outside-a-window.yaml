seed: 211601
start: {clock_change: back, document: [{field: pools/0/ready/replace_after_s, to: 1200}, {field: maintenance_windows/0/duration_s, to: 2400}], hook_seconds: 400, kubernetes: with_provider_ids}
steps:
  - {do: {update: {field: pools/0/min_size, to: 1}}}
  - {do: {stop_application: 0}}
  - {do: repair, then: {seconds: 1000}}
  - {do: apply}
  - {do: delete_by_name, then: {seconds: 400}}
  - {do: watch_repairs}
