# The wait for the hook and the clean-up together stay within the time that follows a deadline.
seed: 8
site: {maas: "3.4", role: administrator}
start: {hook_seconds: 100, kubernetes: with_provider_ids}
steps:
  - {do: {deadline: 47251}}
  - {do: {service: {}}}
