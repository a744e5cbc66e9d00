# The plan redeploys a VM that MAAS deletes on its release, so the run allocates another machine.
start: {adopted: true, running: [composed_vm]}
steps:
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
