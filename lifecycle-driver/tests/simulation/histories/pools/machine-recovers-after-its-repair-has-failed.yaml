# A restart fails, and the machine recovers later. No step then ran `after_service`.
seed: 35
site: {maas: "3.7", role: user}
start: {document: [{field: pools/0/repair/restart_after_s, to: 60}], hook_seconds: 0}
steps:
  - {do: {corrupt: 0}}
  - {do: repair}
