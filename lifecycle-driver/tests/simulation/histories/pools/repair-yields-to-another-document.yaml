seed: 230825
start: {hook_seconds: 100, kubernetes: with_provider_ids}
steps:
  - {do: {repair_machine: 0}, then: {writes: 6}}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
