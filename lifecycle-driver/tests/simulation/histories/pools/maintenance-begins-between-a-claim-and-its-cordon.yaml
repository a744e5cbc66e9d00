# a machine in maintenance is not changed: #2 (service) sent Cordon for node13
seed: 57
start: {kubernetes: with_provider_ids}
steps:
  - {do: {service: {}}, then: {writes: 2}}
  - {aimed: true, do: {tag_for_maintenance: 0}}
