# Updates and scale-downs at, below and above `max_lost`.
start:
  kubernetes: {any: [none, none, with_provider_ids]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: max_lost, to: {any: [1, 2, 3, 3, 4, "50%", "100%"]}}
    - maybe: {field: pools/1/size, to: 1}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
    - maybe: {field: pools/0/max_parallel, to: 2}
    - maybe: {field: pools/0/ready/port, to: 22}
steps:
  - maybe:
      do: {any: [{remove: 0}, {lock: 0}, {stop_application: 0}, {edit: {field: pools/1/image, to: ubuntu/noble}}]}
  - do: {edit: {any: [{field: pools/0/image, to: ubuntu/noble}, {field: pools/0/size, to: {between: [1, 2]}}]}}
  - do: {any: [apply, apply, watch, {apply_with_max_lost: {between: [1, 3]}}]}
    then: {any: [idle, {writes: {between: [1, 9]}}]}
  - maybe: {any: [{do: {any: [{unlock: 0}, {readmit: 0}]}}, random_step]}
  - do: {edit: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}
  - do: {any: [apply, {apply_with_max_lost: {between: [2, 4]}}, {apply_with_max_lost: 4}]}
