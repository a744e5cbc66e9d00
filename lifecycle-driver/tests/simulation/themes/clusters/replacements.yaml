# Replacing chosen nodes: interrupted, followed by another command and repeated, with dead members, and with machines that are kept out.
start:
  instant_release: {any: [true, false]}
  document:
    - maybe: {field: control_plane/size, to: 3}
steps:
  - times: 2
    of:
      all:
        - maybe: {do: {any: [{power_off: {between: [0, 4]}}, {maintain_worker: 0}, {delete_node: 1}]}}
        - maybe: {do: {any: [{crash_after_write: {between: [1, 9]}}, {lose_response: {between: [1, 4]}}]}}
        - {do: {replace: {any: [{}, {keep_out: true}, {node: 0}, {node: 3, keep_out: true}]}}}
        - maybe: {do: {any: [{apply: {approve: true}}, {scale: {between: [1, 3]}}, {replace: {cancel: true}}, inspect, delete]}}
        - {do: {replace: {any: [{}, {keep_out: true}, {node: 0}, {node: 3, keep_out: true}]}}}
  - do: {apply: {approve: true}}
