# The users have only Palette, with and without the choice to skip MAAS. A plan may come from a user who has both.
start:
  own_gateway: {any: [false, false, true]}
  document: [{maybe: {field: max_lost, to: {any: [1, 50%]}}}]
steps:
  - maybe: {do: {maintain_worker: 0}}
  - maybe: {all: [{do: {edit: {field: workers/0/size, to: 3}}}, {do: {save_plan: cluster}}]}
  - times: 4
    of:
      all:
        - do: {connect: {any: [palette_only, without_maas, without_maas]}}
        - any:
            - do: {update: {field: cluster_profile/version, to: '1.1.0'}}
              then: {writes: {between: [1, 6]}}
            - do: {update: random_edit}
            - do: {update: {any: [{field: description, to: edited}, {field: workers/0/name, to: batch}]}}
            - do: {any: [{scale: 1}, {scale: 3}, run_saved_plan, describe, service]}
            - do: {any: [recreate, resubmit_and_abort, delete_stuck_cluster]}
            - all: [{do: offer_gateway_upgrade}, {do: upgrade_gateway}]
