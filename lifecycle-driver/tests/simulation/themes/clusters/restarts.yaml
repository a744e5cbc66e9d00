# Rolling restarts and repairs, with workers that are locked, off or changed at the last moment.
start:
  document: [{field: workers/0/size, to: 3}]
steps:
  - do: service
  - do: {repair: {between: [0, 2]}}
  - do: service
  - {do: {any: [service, {repair: 0}]}, then: {any: [idle, {lookups: {between: [1, 12]}}, {until: power_off}]}}
  - maybe: {do: {any: [{maintain_worker: 0}, service, {repair: 1}, {power_off: 0}, interrupt]}, aimed: true}
  - do: {lock: {between: [0, 2]}}
  - times: 3
    of: {do: {any: [service, {repair: null}, {repair: {between: [0, 2]}}]}}
  - maybe: random_step
