# The resumed run must release the machine that its predecessor allocated but did not annotate.
seed: 116
start: {document: [{field: store/pools/0/image, to: ubuntu/noble}]}
steps:
  - {do: {edit: {field: store/pools/0/image, to: ubuntu/jammy}}}
  - {do: save_plan}
  - {do: {crash_after_write: 4}}
  - {do: run_saved_plan}
  - {do: run_saved_plan}
