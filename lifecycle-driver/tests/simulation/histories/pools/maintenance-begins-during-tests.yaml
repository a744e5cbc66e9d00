# a machine that we powered off comes back: node18 is off after service
seed: 41515
start: {document: [{field: pools/0/size, to: 3}], kubernetes: with_provider_ids}
steps:
  - {do: {end_maintenance: 1}}
  - {do: apply}
  - {do: {service: {max_parallel: 2, pool: 0, test: true}}, then: {seconds: 400}}
  - {do: {begin_maintenance: 2}}
