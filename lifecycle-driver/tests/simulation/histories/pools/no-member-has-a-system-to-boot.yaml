seed: 82160
start: {document: [{field: pools/0/size, to: 3}, {field: pools/0/in_memory, to: true}]}
steps:
  - {do: {disown: 1}}
  - {do: {update: {field: pools/0/machines/resource_pool, to: default}}}
  - {do: {mark_broken: 0}}
  - {do: {fail_tests: 1}}
  - {do: {mark_broken: 2}}
  - {do: {mark_broken: 5}}
