# For each check, histories in which a command sends forged requests that the check must reject.
other_machines:
  - start: {}
    steps: [{do: {forge: {command: service, sends: ["POST machines/<machine2>/?op=power_off"]}}}]
other_region:
  - start: {}
    steps:
      - {do: {forge: {command: service, later: true, sends: [&power_off "POST machines/<machine0>/?op=power_off"]}}}
      - {do: {elsewhere: service}}
unknown_maas:
  - start: {}
    steps:
      - {do: {connect: without_maas}}
      - {do: {forge: {command: service, sends: [*power_off]}}}
  - start: {}
    steps:
      - {do: {connect: palette_only}}
      - {do: {forge: {command: delete, sends: ["DELETE /v1/spectroclusters/<cluster>"]}}}
locked:
  - start: {}
    steps:
      - {do: {lock: 0}}
      - {do: {lock: 0}, then: {seconds: 70}}
      - {do: {forge: {command: service, sends: ["SHUTDOWN <machine0>"]}}}
maintenance:
  - start: {}
    steps:
      - {do: {maintain_worker: 0}, then: {seconds: 70}}
      - {do: {forge: {command: &approved {apply: {approve: true}}, sends: ["DELETE /v1/cloudconfigs/maas/<config>/machinePools/workers"]}}}
read_before_write:
  - start: {}
    steps: [{do: {forge: &stops_worker {command: service, sends: [*power_off, WAIT]}}}]
max_parallel:
  - start: {}
    steps: [{do: {forge: {command: service, sends: [*power_off, WAIT, "POST machines/<machine1>/?op=power_off"]}}}]
max_lost:
  # A change to a machine excuses nothing.
  - start: {document: [{field: max_lost, to: 0}]}
    steps:
      - {do: {allocate_as_other_user: 0}}
      - {do: {forge: &deletes_node {command: *approved, sends: [&delete_node "DELETE /v1/cloudconfigs/maas/<config>/machinePools/workers/machines/<node0>"]}}}
saved_plan:
  - start: {}
    steps:
      - {do: {save_plan: cluster}}
      - {do: {forge: {command: {apply: {}}, later: true, sends: [*delete_node]}}}
      - {do: run_saved_plan}
approval:
  # The stored approval is for another change.
  - start: {}
    steps:
      - {do: {crash_after_write: 2}}
      - {do: {update: {field: workers/0/machines/min_cpu, to: 6}}}
      - {do: wait, then: {seconds: 3000}}
      - do:
          forge: &sets_ntp
            command: {apply: {}}
            sends:
              - 'PUT /v1/cloudconfigs/maas/<config>/clusterConfig {"clusterConfig": {"domain": "lab.test", "ntpServers": ["ntp.lab.test"]}}'
drained:
  - start: {}
    steps: [{do: {forge: *stops_worker}}]
back_on:
  - start: {}
    steps: [{do: {forge: *stops_worker}}]
blocked_plan:
  - start: {}
    steps: [{do: {edit: {field: ntp_servers, to: [ntp.lab.test]}}}, {do: {forge: *sets_ntp}}]
feasible_plan:
  - start: {}
    steps: [{do: {forge: &no_capacity {command: *approved, fails_with: E_CAPACITY}}}]
planned_losses:
  - start: {}
    steps: [{do: {forge: *deletes_node}}]
  - start: {}
    steps: [{do: {edit: {field: ntp_servers, to: [ntp.lab.test]}}}, {do: {forge: &idle {command: *approved}}}]
planned_settings:
  - start: {document: [{field: ntp_servers, to: [time.lab.test]}]}
    steps: [{do: {forge: *sets_ntp}}]
named_nodes_leave:
  - start: {}
    steps: [{do: {forge: *deletes_node}}]
profile_plan:
  - start: {}
    steps: [{do: {forge: {command: apply_profile}}}]
describe:
  - start: {}
    steps: [{do: {forge: {command: describe}}}]
command_ends:
  - start: {}
    steps: [{do: {forge: {command: service, hangs: true}}}]
blocker_exists:
  # Enough machines meet this constraint.
  - start: {document: [{field: workers/0/machines/min_cpu, to: 6}]}
    steps: [{do: {forge: *no_capacity}}]
converges:
  - start: {}
    steps: [{do: {forge: *no_capacity}}]
matches_document:
  - start: {}
    steps: [{do: {edit: {field: tags, to: ["team:shop"]}}}, {do: {forge: *idle}}]
next_plan_is_empty:
  - start: {}
    steps: [{do: {edit: {field: tags, to: ["team:shop"]}}}, {do: {forge: *idle}}]
nothing_remains:
  # Nodes have yet to be replaced.
  - start: {}
    steps: [{do: {forge: *sets_ntp}}]
  # A pending repave is the work of the command that has caused it.
  - start: {rules: [{field: every_repave_needs_approval, to: true}]}
    steps: [{do: {forge: *sets_ntp}}]
  - start: {}
    steps: [{do: {forge: {command: *approved, sends: ["DELETE /v1/cloudconfigs/maas/<config>/machinePools/workers"]}}}]
  - start: {}
    steps:
      - do:
          forge:
            command: *approved
            sends: ['PATCH /v1/spectroclusters/<cluster>/profiles {"profiles": [{"uid": "<ingress@1.0.0>"}]}']
  - start: {own_gateway: true}
    steps: [{do: {forge: {command: delete_gateway}}}]
nothing_leaks:
  - start: {}
    steps: [{do: {forge: {command: delete}}}]
read_only:
  - start: {}
    steps: [{do: {forge: {command: inspect, sends: [*power_off]}}}]
named_changes:
  # The document has no NTP server.
  - start: {}
    steps: [{do: {forge: *sets_ntp}}]
  # It has no location at all.
  - start: {}
    steps:
      - do:
          forge:
            command: *approved
            sends: ['PUT /v1/spectroclusters/<cluster>/location {"location": {"countryCode": "DE"}}']
profile_in_use:
  - start: {document: [{field: addon_profiles/0/version, to: '1.0.0'}]}
    steps:
      - do:
          forge:
            command: apply_profile
            sends: ['PATCH /v1/clusterprofiles/<ingress@1.0.0>/variables {"variables": [{"name": "tier"}]}']
overrides:
  - start: {document: [{field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}]}
    steps:
      - {do: {edit_profile: 1400}, then: {seconds: 70}}
      - do:
          forge:
            command: {accept_updates: cluster}
            sends:
              - 'PATCH /v1/spectroclusters/<cluster>/packRefs {"profiles": [{"uid": "<maas-infra@1.0.0>", "packs": [{"name": "cni-calico"}]}]}'
