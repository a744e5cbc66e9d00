# An update or scale-down meets a failing hook or nodes without a network, and may be given up halfway.
start:
  kubernetes: {any: [none, with_provider_ids]}
  hook_seconds: {any: [0, 0, 100]}
  document:
    - {field: pools/0/size, to: 3}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
    - maybe: {field: pools/0/max_parallel, to: 2}
    - maybe: {field: pools/0/user_data_secrets, to: {TOKEN: {file: old.token}}}
steps:
  - maybe: {do: {edit: {field: pools/0/user_data_secrets, to: {TOKEN: {file: new.token}}}}}
  - do:
      any:
        - break_network: {between: [0, 4]}
        - fail_hook: {hook: before_release, after_effect: true, always: {any: [true, false]}}
        - fail_hook:
            hook: {any: [before_release, before_release, after_deploy]}
            after_effect: {any: [true, false]}
            always: true
            one_machine: true
  - do: {update: {any: [{field: pools/0/image, to: ubuntu/noble}, {field: pools/0/size, to: 2}]}}
    then: {seconds: {between: [300, 7200]}}
  - maybe: {do: {any: [{lock: {between: [0, 2]}}, pause, {service: {}}]}, then: {seconds: 900}}
  - do: interrupt
  - maybe: {do: revert}
