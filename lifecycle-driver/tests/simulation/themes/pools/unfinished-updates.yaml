# A run times out before `after_deploy` or before a release. A plan and a run follow, sometimes with one more edit.
start:
  kubernetes: {any: [none, with_provider_ids]}
  hook_seconds: {any: [0, 100]}
  document: [{field: pools/1/size, to: 1}]
steps:
  - do: {any: [{deadline: {between: [1000, 300000]}}, {deadline: 150000}, {fail_hook: {hook: after_deploy}}]}
  - do:
      update:
        any:
          - {field: pools/0/size, to: 3}
          - {field: pools/0/image, to: ubuntu/noble}
          - {field: pools/1/name, to: cache}
    then: {seconds: {any: [400, 3600]}}
  - do: {save_plan: apply}
  - do: {any: [apply, {update: random_edit}]}
