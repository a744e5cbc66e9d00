# Written for the simulator. It has the kinds of objects that an agent needs, but no image that runs.
apiVersion: v1
kind: Namespace
metadata:
  name: jet-system
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hubble-info
  namespace: jet-system
data:
  apiEndpoint: @origin
  overlordUid: @uid
  pairingCode: @code
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: agents.simulator.test
spec:
  group: simulator.test
  scope: Namespaced
  names: {kind: Agent, plural: agents}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jet
  namespace: jet-system
spec:
  selector: {matchLabels: {app: jet}}
  template:
    metadata: {labels: {app: jet}}
    spec:
      containers:
        - {name: jet, image: registry.invalid/jet}
      volumes:
        - {name: settings, configMap: {name: hubble-info, defaultMode: 0644}}
