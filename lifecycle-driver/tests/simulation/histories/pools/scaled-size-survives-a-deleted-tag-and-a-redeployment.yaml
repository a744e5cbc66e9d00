seed: 100414
start: {document: [{field: pools/0/keep_disks, to: [sdb]}, {field: pools/0/min_size, to: 1}], kubernetes: with_provider_ids}
steps:
  - {do: {scale: 1}}
  - {do: {taint_out_of_service: 2}}
  - {do: {delete_tag: 1}}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}
