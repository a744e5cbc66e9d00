# For each check, histories in which a command sends forged requests that the check must reject.
kept_disks_survive:
  - start: {}
    steps: [{do: {forge: {command: &apply {apply: {}}, sends: ["POST machines/<store>/?op=release erase=true", WAIT, WAIT]}}}]
other_machines:
  - start: {}
    steps: [{do: {allocate: 0}}, {do: {forge: {command: *apply, sends: ["POST machines/<theirs>/?op=release"]}}}]
max_lost:
  # Each document stays within the limit of the run.
  - start: {}
    steps:
      - do:
          forge:
            command: {apply: {max_lost: 1}}
            sends: [&release "POST machines/<web>/?op=release", "POST machines/<store>/?op=release"]
  - start: {document: [{field: web/max_lost, to: 0}]}
    steps: [{do: {forge: {command: *apply, sends: [*release]}}}]
saved_plan:
  - start: {}
    steps: [{do: save_plan}, {do: {forge: {command: run_saved_plan, sends: [*release]}}}]
approval:
  - start: {}
    steps: [{do: {forge: {command: *apply, sends: ["DELETE /v1/cloudconfigs/maas/<config>/machinePools/workers"]}}}]
canary:
  - start: {document: [{field: with/blog, to: true}, {field: run/fail_fast, to: true}]}
    steps:
      - do: publish_profile
      - do:
          forge:
            command: *apply
            sends:
              - 'PUT /v1/spectroclusters/<shop-uid>/profiles {"profiles": [{"uid": "<9.0.0>", "replaceWithProfile": "<1.0.0>"}]}'
              - 'PATCH /v1/spectroclusters/<shop-uid>/repave/approve'
              - 'PUT /v1/spectroclusters/<blog-uid>/profiles {"profiles": [{"uid": "<9.0.0>", "replaceWithProfile": "<1.0.0>"}]}'
blocked_plan:
  - start: {machines: 4}
    steps: [{do: {edit: {field: web/pools/0/size, to: 5}}}, {do: {forge: {command: *apply, sends: [*release], fails_with: E_CAPACITY}}}]
one_verdict:
  - start: {}
    steps:
      - do: {edit: {field: cluster/workers/0/machines/min_memory_mib, to: 8000}}
      - do: {forge: {command: *apply, sends: [*release], fails_with: APPROVAL_NEEDED}}
feasible_plan:
  - start: {}
    steps: [{do: {forge: {command: *apply, fails_with: E_CAPACITY}}}]
  # A plan that nothing has outdated must be accepted.
  - start: {}
    steps: [{do: save_plan}, {do: {forge: {command: run_saved_plan, fails_with: PLAN_CHANGED}}}]
planned_losses:
  - start: {}
    steps: [{do: {forge: {command: *apply, sends: [*release]}}}]
command_ends:
  - start: {}
    steps: [{do: {forge: {command: *apply, hangs: true}}}]
converges:
  - start: {}
    steps: [{do: {forge: {command: &last_apply {apply: {approve: true, max_lost: 100}}, later: true, fails_with: TIMEOUT}}}]
next_plan_is_empty:
  - start: {empty: true}
    steps: [{do: {forge: {command: *last_apply, later: true}}}]
nothing_remains:
  - start: {}
    steps: [{do: {forge: {command: *apply, sends: ["DELETE /v1/cloudconfigs/maas/<config>/machinePools/workers"]}}}]
  - start: {}
    steps: [{do: {forge: {command: delete}}}]
nothing_leaks:
  - start: {}
    steps: [{do: {forge: {command: delete, later: true}}}]
read_only:
  - start: {}
    steps: [{do: {forge: {command: check, sends: [*release]}}}]
