# Another scope has a cluster of the same name, and another region has machines of the same names.
start:
  twin: {any: [tenant, other_project]}
steps:
  - times: 4
    of: {do: {elsewhere: {any: [apply, scale, service, repair, delete]}}}
  - maybe: {do: {any: [{lose_response: 1}, {crash_after_write: 1}]}}
  - do: {any: [delete, delete, {update: {field: workers/0/size, to: 1}}]}
  - times: 2
    of: {do: {any: [delete, {scale: 3}, service, {apply: {}}, force_delete, describe]}}
