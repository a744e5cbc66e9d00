seed: 80881
start: {}
steps:
  - {do: resubmit_and_abort}
  - {do: {crash_before_write: 5}}
  - {do: {outage: {after_write: 3, seconds: 150}}}
  - {do: {update_profile: {field: version, to: "1.0.0"}}}
  - {do: {outage: {after_write: 3, seconds: 150}}}
  - {do: {crash_before_write: 5}, then: {seconds: 1000}}
  - {do: {apply: {}}}
  - {do: {try: {field: cluster_profile/packs/0/tag, to: "3.29.0"}}}
