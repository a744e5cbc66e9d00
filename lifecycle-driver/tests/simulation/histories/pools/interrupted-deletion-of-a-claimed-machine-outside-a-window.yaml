seed: 201645
start: {document: [{field: maintenance_windows/0/start, to: "02:00"}], kubernetes: with_provider_ids}
steps:
  - {do: {begin_maintenance: 3}, then: {seconds: 1000}}
  - {do: {crash_after_write: 12}}
  - {do: {crash_before_write: 5}}
  - {do: {outage: {after_write: 12, seconds: 1}}}
  - {do: {repair_machine: 5}}
  - {do: {crash_after_write: 15}}
  - {do: {scale: 2}, then: {seconds: 1000}}
  - {do: delete}
  - {do: watch}
  - {do: {crash_before_write: 1}}
  - {do: watch, then: {seconds: 70}}
  - {do: delete_by_name}
  - {do: watch}
  - {do: {edit: {field: pools/0/user_data, to: "#cloud-config\nlocale: C\n"}}}
