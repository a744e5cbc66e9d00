# apply converges: E_OTHER_CLUSTER: E_OTHER_CLUSTER: the kubeconfig does not point to the cluster of machine pools "lab"; kubeconfig: /tmp/.tmp55zATg/workers.kubeconfig; cause: the cluster has no node for node11; note: nodes are matched by provider ID (maas:///ZONE/SYSTEM_ID), system UUID, name and IP address, in that order; select the right cluster with `kubernetes.context` in the document
seed: 63042
start: {document: [{field: pools/0/size, to: 3}], kubernetes: with_provider_ids}
steps:
  - {do: {crash_after_write: 4}}
  - {do: {service: {pool: 0}}}
  - {do: restore_bmcs}
  - {do: {lock: 2}}
  - {do: {mark_broken: 2}}
  - {do: {update: {field: pools/0/size, to: 1}}}
  - {do: {update: {field: pools/0/user_data, to: "#cloud-config\ntimezone: UTC\n"}}}
