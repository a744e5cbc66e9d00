# apply converges: E_STUCK: E_STUCK: 3 problems:
#   1:100: E_STUCK: cannot scale down: node13 is being restarted or tested (wait until the machine is back in service)
#   lab/web/node13: E_STUCK: node13 is unhealthy and cannot be repaired automatically: it is being restarted or tested (wait until the machine is back in service)
#   lab/web/node03: E_STUCK: node03 is unhealthy and cannot be repaired automatically: it is being restarted or tested (wait until the machine is back in service)
seed: 42460
start: {document: [{field: pools/1/size, to: 1}]}
steps:
  - {do: {service: {max_parallel: 2, test: true}}, then: {seconds: 70}}
  - {do: {crash_after_write: 1}}
  - {do: {mark_broken: 2}}
  - {do: {update: {field: pools/0/size, to: 1}}}
