seed: 320598
start: {kubernetes: with_provider_ids}
steps:
  - {do: {begin_maintenance: 5}}
  - {do: {mark_broken: 5}}
  - {do: {mark_fixed: 3}}
  - {do: {mark_broken: 1}}
  - {do: {mark_fixed: 3}}
