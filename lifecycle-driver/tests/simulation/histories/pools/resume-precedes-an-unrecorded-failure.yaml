seed: 202515
start: {hook_seconds: 100}
steps:
  - {do: {fail_deployments: 0}}
  - {do: {crash_before_write: 24}}
  - {do: {edit: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {crash_after_write: 5}}
  - {do: {repair_machine: 1}, then: {writes: 11}}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}, then: {seconds: 200}}
  - {do: {remove: 4}}
  - {do: {service: {pool: 0}}}
  - {do: {update: {field: pools/0/keep_disks, to: [sdb]}}}
  - {do: {crash_after_write: 5}}
