seed: 235097
start: {adopted: true, document: [{field: pools/0/ready/replace_after_s, to: 1200}, {field: pools/0/repair/restart_after_s, to: 60}], kubernetes: with_addresses, manual_power: true, running: [deployed_by_hand, deployed_by_hand]}
steps:
  - {do: run_saved_plan}
  - {do: {save_plan: apply}}
  - {do: run_saved_plan}
  - {do: {crash_before_write: 1}}
  - {do: {save_plan: delete}}
  - {do: {save_plan: service}}
  - {do: {corrupt: 0}}
  - {do: {update: {field: pools/0/image, to: ubuntu/noble}}}
  - {do: {edit: {field: pools/0/user_data, to: "#cloud-config\ntimezone: UTC\n"}}}
  - {do: {update: {field: pools/0/erase, to: secure}}}
  - {do: repair}
  - {do: apply}
  - {do: {service: {test: true}}}
  - {do: {unlock: 5}, then: {seconds: 20}}
  - {do: {unlock: 0}}
  - {do: {rename: 0}, then: {seconds: 0}}
  - {do: {service: {}}}
  - {do: repair}
  - {do: {save_plan: service}}
  - {do: {update: {field: pools/0/same_machine, to: null}}}
  - {do: run_saved_plan}
  - {do: {corrupt: 1}}
  - {do: run_saved_plan, then: {seconds: 20}}
  - {do: {lock: 0}}
  - {do: {save_plan: delete}}
  - {do: {stop_application: 0}}
  - {do: {crash_after_write: 1}}
