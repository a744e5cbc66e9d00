# a rolling update keeps enough machines available: #3 (apply) sent Release for node18, which leaves 0 of 2 required machines
seed: 50106
start: {}
steps:
  - {do: {lose_bmc: 5}}
  - {do: {erase_on_release: true}}
  - {do: delete}
