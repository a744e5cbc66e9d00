# a saved plan holds: #9 (run_saved_plan) sent Allocate for node18
seed: 42807
start: {document: [{field: pools/0/repair/restart_after_s, to: 60}], kubernetes: with_provider_ids}
steps:
  - {do: {save_plan: apply}}
  - {do: {hang: 5}}
  - {do: {request_replacement: 3}}
  - {do: {update: {field: pools/0/same_machine, to: true}}}
  - {do: {begin_maintenance: 2}}
  - {do: {delete_tag: 3}}
  - {do: {update: {field: pools/0/size, to: 3}}, then: {seconds: 0}}
  - {do: {power_off: 2}}
  - {do: {adopt: 3}}
  - {do: {corrupt: 3}}
  - {do: {end_maintenance: 1}}
  - {do: watch}
  - {do: run_saved_plan}
