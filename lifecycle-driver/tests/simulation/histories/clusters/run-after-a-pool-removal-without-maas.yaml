# Without MAAS, a later run must also name the machines of a pool that Palette is still deleting.
seed: 37
site: {maas: "3.4", role: administrator}
start: {}
steps:
  - {do: {connect: without_maas}}
  - {do: {update: {field: workers/0/name, to: batch}}}
  - {do: {update: {field: cluster_profile/packs/0/patch, to: {manifests: {calico: {logLevel: debug}}}}}}
