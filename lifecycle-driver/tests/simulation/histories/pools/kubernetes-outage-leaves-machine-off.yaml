# The API server fails just after a rolling restart has powered a machine off.
start: {kubernetes: with_provider_ids}
steps:
  - {do: {service: {}}, then: {until: power_off}}
  - {do: {kubernetes_outage: 20000}}
