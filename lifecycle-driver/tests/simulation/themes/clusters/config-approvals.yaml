# Palette holds a change of SSH keys, NTP servers or hardware until the command or another person approves it.
start:
  rules: [{field: every_repave_needs_approval, to: true}]
  document: [{maybe: {field: workers/0/node_repave_interval_s, to: {any: [300, 1800]}}}]
steps:
  - maybe: {do: {any: [{deadline: {between: [1, 60000]}}, {crash_after_write: {between: [1, 3]}}, upgrade_profile]}}
  - do:
      update: &replacing
        any:
          - field: ssh_keys
            to: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA operator@lab.test"]
          - {field: ntp_servers, to: [ntp.lab.test]}
          - {field: workers/0/machines/min_cpu, to: 6}
          - {field: control_plane/machines/min_memory_mib, to: 10000}
    then: {any: [idle, idle, {seconds: 200}]}
  - maybe: {do: approve_repave}
  - maybe: {do: {save_plan: cluster}}
  - do: {any: [{apply: {}}, {apply: {approve: true}}, {update: *replacing}]}
