# The cluster changes between a plan and its run, or during the run.
start:
  document: [{field: workers/0/size, to: 3}, {maybe: {field: workers/1/size, to: 1}}]
steps:
  - times: 2
    of:
      all:
        - do:
            edit:
              any:
                - {field: workers/0/machines/min_cpu, to: {any: [4, 6]}}
                - {field: workers/0/size, to: {between: [1, 2]}}
                - {field: ntp_servers, to: [ntp.lab.test]}
                - {field: cluster_profile/version, to: '1.1.0'}
                - {field: workers/0/name, to: batch}
        - do: {any: [{save_plan: cluster}, {save_plan: cluster}, {save_plan: cluster}, save_deletion_plan]}
        - maybe: &drift
            any:
              - {do: {any: [{delete_node: {between: [0, 2]}}, {resize: 4}, upgrade_profile]}, then: {seconds: 1000}}
              - {do: {any: [{crash_after_write: {between: [1, 3]}}, recreate]}}
              - random_step
        - {do: run_saved_plan, then: {any: [idle, {writes: {between: [1, 3]}}]}}
        - maybe: {all: [*drift, {do: run_saved_plan}]}
