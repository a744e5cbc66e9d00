# Several documents grow or are replaced at once, and the free machines suffice for only some of them.
start:
  machines: {between: [4, 7]}
  empty: {any: [false, false, true]}
steps:
  - times: 3
    of:
      all:
        - times: {between: [2, 3]}
          of:
            do:
              edit:
                any:
                  - {field: web/pools/0/size, to: {between: [0, 3]}}
                  - {field: web/pools/0/image, to: {any: [ubuntu/jammy, ubuntu/noble]}}
                  - {field: store/pools/0/size, to: {between: [1, 2]}}
                  - {field: cluster/workers/0/size, to: {between: [1, 3]}}
                  - {field: cluster/workers/0/machines/min_memory_mib, to: {any: [8000, 8192]}}
        - maybe: {do: {any: [{allocate: 0}, {release: 0}, check]}}
        - do: {apply: {approve: true}}
