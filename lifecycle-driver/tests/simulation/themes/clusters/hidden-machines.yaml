# The users' API key is not the cloud account's, and MAAS hides the cluster's machines from it.
start:
  own_gateway: {any: [false, false, true]}
  document: [{maybe: {field: max_lost, to: {any: [1, 50%]}}}]
steps:
  - maybe: {do: {maintain_worker: 0}}
  - maybe: {do: {connect: ordinary_user}}
  - maybe: {all: [{do: {edit: {field: workers/0/size, to: 1}}}, {do: {any: [{save_plan: cluster}, save_deletion_plan]}}]}
  - do: {connect: ordinary_user}
  - times: 4
    of:
      any:
        - do: {update: {field: cluster_profile/version, to: '1.1.0'}}
          then: {any: [idle, {writes: {between: [1, 6]}}]}
        - do: {update: random_edit}
        - do: {update: {any: [{field: description, to: edited}, {field: workers/0/name, to: batch}]}}
        - do: {any: [{scale: 1}, {scale: 3}, run_saved_plan, describe, inspect, service, {repair: 0}]}
        - do: {any: [recreate, resubmit_and_abort, delete_stuck_cluster]}
        - all: [{do: offer_gateway_upgrade}, {do: upgrade_gateway}]
        - do: {any: [{resize_gateway: 3}, {lose_worker_bmc: 0}, interrupt]}
