# For each check, histories in which a command sends forged requests that the check must reject.
kept_disks_survive:
  - start: {document: [{field: pools/0/keep_disks, to: [sdc]}]}
    steps:
      - {do: {forge: {command: repair, sends: ["POST machines/<machine0>/?op=release erase=true&quick_erase=true", WAIT, "POST tags/ name=palette-maas-forged"]}}}
hidden_at_deployment:
  - start: &exposed
      running: [deployed_by_hand]
      adopted: true
      instant_release: true
      document: [{field: pools/0/keep_disks, to: [sdb, sdc]}]
    steps:
      - do:
          forge:
            command: repair
            sends:
              - POST machines/<machine0>/?op=release
              - POST machines/?op=allocate system_id=<machine0>
              - POST machines/<machine0>/?op=deploy
hidden_while_free:
  - start: *exposed
    steps:
      - {do: {forge: {command: apply, sends: ["POST machines/<machine0>/?op=release", WAIT]}}}
other_machines:
  - start: {running: [deployed_by_hand]}
    steps: [{do: {forge: {command: apply, sends: ["POST machines/<machine2>/?op=power_off"]}}}]
other_region:
  - start: {}
    steps: [{do: {forge: {command: delete_elsewhere, sends: [&power_off "POST machines/<machine0>/?op=power_off"]}}}]
locked:
  - start: &kubernetes {kubernetes: with_provider_ids}
    steps:
      - {do: {lock: 0}, then: {seconds: 70}}
      - {do: {forge: {command: apply, sends: [&cordon 'PATCH /api/v1/nodes/<node0> {"spec": {"unschedulable": true}}']}}}
maintenance:
  # The change is a moment old, but the command has read the machine since.
  - start: {}
    steps:
      - {do: {tag_for_maintenance: 0}}
      - {do: {forge: {command: repair, sends: ["GET machines/<machine0>/", *power_off]}}}
read_before_write:
  - start: {}
    steps: [{do: {forge: {command: repair, sends: ["GET machines/<machine1>/", *power_off]}}}]
max_parallel:
  # A change to another machine excuses nothing.
  - start: {}
    steps:
      - {do: {power_off: 1}, then: {seconds: 1000}}
      - {do: {allocate_as_other_user: 0}}
      - {do: {forge: {command: {service: {}}, sends: [*power_off]}}}
parallel_drains:
  - start: *kubernetes
    steps:
      - do:
          forge:
            command: apply
            sends:
              - POST machines/<machine0>/?op=set_workload_annotations palette-maas.leaving=1
              - POST machines/<machine1>/?op=set_workload_annotations palette-maas.leaving=1
              - 'PATCH /api/v1/nodes/<node1> {"spec": {"unschedulable": true}}'
              - *cordon
availability:
  - start: {}
    steps: [{do: {forge: &release {command: apply, sends: ["POST machines/<machine0>/?op=release"]}}}]
serving:
  - start: *kubernetes
    steps:
      - do:
          forge:
            command: apply
            sends: ["POST machines/<machine0>/?op=set_workload_annotations palette-maas.leaving=1", *cordon]
planned_releases:
  # A failing hook excuses nothing.
  - start: {hook_seconds: 0}
    steps: [{do: fail_next_hook}, {do: {forge: *release}}]
max_lost:
  # Another member's failure excuses nothing.
  - start: {document: [{field: max_lost, to: 0}]}
    steps: [{do: {stop_application: 1}}, {do: {forge: *release}}]
saved_plan:
  - start: {}
    steps: [{do: {save_plan: apply}}, {do: {forge: {command: run_saved_plan, sends: [*power_off]}}}]
pause:
  - start: {}
    steps: [{do: pause, then: {seconds: 70}}, {do: {forge: *release}}]
drained:
  # A forced drain must wait for its deadline.
  - start: {kubernetes: with_provider_ids, document: [{field: pools/0/on_drain_deadline, to: force}]}
    steps: [{do: {forge: {command: apply, sends: [*cordon, "POST machines/<machine0>/?op=release"]}}}]
back_on:
  - start: {}
    steps: [{do: {forge: {command: repair, sends: [*power_off, WAIT]}}}]
blocked_plan:
  - start: {}
    steps: [{do: {edit: {field: pools/0/size, to: 20}}}, {do: {forge: *release}}]
feasible_plan:
  - start: {}
    steps: [{do: {forge: &no_capacity {command: apply, fails_with: E_CAPACITY}}}]
planned_losses:
  - start: {}
    steps: [{do: {forge: *release}}]
  - start: {}
    steps: [{do: {edit: {field: pools/0/size, to: 1}}}, {do: {forge: &idle {command: apply}}}]
planned_allocations:
  - start: {}
    steps:
      - {do: {edit: {field: pools/0/size, to: 3}}}
      - {do: {forge: {command: apply, sends: ["POST machines/?op=allocate system_id=<machine7>"]}}}
requested_settings:
  - start: {document: [{field: pools/0/erase, to: quick}]}
    steps: [{do: {forge: *release}}]
same_machine:
  - start: {instant_release: true, document: [{field: pools/0/same_machine, to: true}]}
    steps: [{do: {forge: *release}}]
describe:
  - start: {}
    steps: [{do: {forge: {command: describe}}}]
command_ends:
  - start: {}
    steps: [{do: {forge: {command: repair, hangs: true}}}]
blocker_exists:
  # Enough machines meet this constraint.
  - start: {document: [{field: pools/0/machines/min_cpu, to: 8}]}
    steps: [{do: {forge: *no_capacity}}]
converges:
  - start: {}
    steps: [{do: {forge: *no_capacity}}]
matches_document:
  - start: {}
    steps: [{do: {edit: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}, {do: {forge: *idle}}]
next_plan_is_empty:
  - start: {}
    steps: [{do: {edit: {field: pools/0/size, to: 3}}}, {do: {forge: *idle}}]
nothing_remains:
  - start: {hook_seconds: 0}
    steps:
      - {do: {fail_hook: {hook: after_deploy, always: true}}}
      - {do: {update: {field: pools/0/size, to: 3}}}
      - {do: {forge: *idle}}
  - start: {}
    steps: [{do: {forge: {command: delete}}}]
nothing_leaks:
  - start: {}
    steps: [{do: {forge: {command: delete}}}]
read_only:
  - start: {}
    steps: [{do: {forge: {command: inspect, sends: ["POST tags/ name=palette-maas-plan"]}}}]
named_changes:
  - start: {}
    steps: [{do: {forge: {command: repair, sends: ["PUT machines/<machine0>/ swap_size=1"]}}}]
  - start: *kubernetes
    steps:
      - {do: {customize: 0}}
      - {do: {forge: {command: repair, sends: ['PATCH /api/v1/nodes/<node0> {"spec": {"taints": []}}']}}}
users_cordons:
  - start: *kubernetes
    steps:
      - {do: {cordon: 0}, then: {seconds: 70}}
      - {do: {forge: {command: repair, sends: ['PATCH /api/v1/nodes/<node0> {"spec": {"unschedulable": null}}']}}}
labels_return:
  - start: {kubernetes: with_provider_ids, instant_release: true, document: [{field: pools/0/same_machine, to: true}]}
    steps:
      - {do: {customize: 0}}
      - do:
          forge:
            command: apply
            sends:
              - POST machines/<machine0>/?op=release
              - DELETE /api/v1/nodes/<node0>
              - POST machines/?op=allocate system_id=<machine0>
              - POST machines/<machine0>/?op=deploy
              - WAIT
              - POST machines/<machine0>/?op=set_workload_annotations palette-maas.node=lab/web/forged
              - WAIT
scaled_size:
  - start: {document: [{field: pools/0/min_size, to: 1}]}
    steps: [{do: {scale: 3}}, {do: {forge: *idle}}]
window:
  # An earlier failure of the machine excuses nothing.
  - start: {document: [{field: maintenance_windows/0/days, to: [tue]}]}
    steps:
      - {do: {power_off: 0}}
      - {do: {power_on: 0}, then: {seconds: 400}}
      - {do: wait, then: {seconds: 400}}
      - {do: {forge: *release}}
fenced_is_off:
  - start: &fencing {kubernetes: with_provider_ids, document: [{field: pools/0/repair/fence, to: true}]}
    steps:
      - do:
          forge:
            command: repair
            sends: [&fence 'PATCH /api/v1/nodes/<node0> {"metadata": {"annotations": {"palette-maas.fenced": "1"}}}']
fence_ends:
  - start: *fencing
    steps:
      - do:
          forge:
            command: repair
            sends: [*fence, 'PATCH /api/v1/nodes/<node0> {"metadata": {"annotations": {"palette-maas.fenced": null}}}']
