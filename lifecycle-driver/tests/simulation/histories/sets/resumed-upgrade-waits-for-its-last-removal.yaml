# Palette removes the last old node during the resumed run, whose plan must show that removal.
seed: 91
start: {}
steps:
  - {do: {edit: {field: profile/version, to: "1.1.0"}}}
  - {do: {edit: {field: profile/packs/1/version, to: "1.33.4"}}}
  - {do: {apply: {approve: true}}, then: {seconds: 600}}
  - {do: interrupt, then: {seconds: 400}}
  - {do: {apply: {approve: true}}}
