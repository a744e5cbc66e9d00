# Runs `palette-maas apply --watch`, which keeps the machine pools in pools.yaml up to date and reloads the file when it changes.
#
# Build the image with `make image`, which writes target/packages/palette-maas-image.tar. Load that file on your nodes, or push
# the image to your own registry and change `image` below. Then run these commands in the target namespace:
#
#   kubectl create secret generic palette-maas --from-literal=MAAS_URL=https://maas.example.com/MAAS --from-literal=MAAS_API_KEY=…
#   kubectl create configmap palette-maas --from-file=pools.yaml
#   kubectl apply -f kubernetes.yaml
#
# For pools of Kubernetes workers, set `kubernetes: {kubeconfig: /workers/kubeconfig}` in pools.yaml, and create this Secret too.
# The image has no credential plugins, so the kubeconfig must contain its token or certificates.
#
#   kubectl create secret generic palette-maas-workers --from-file=kubeconfig=workers.kubeconfig
#
# Run the pod on a node that it does not manage: it cannot repair the machine that it runs on.
# The pod has no service account token, and needs no permissions in the cluster where it runs.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: palette-maas
  labels:
    app.kubernetes.io/name: palette-maas
spec:
  replicas: 1
  # Stop the old pod before starting the new one, so that only one process manages the machine pools.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: palette-maas
  template:
    metadata:
      labels:
        app.kubernetes.io/name: palette-maas
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: palette-maas
          image: localhost/palette-maas:0.2.0
          imagePullPolicy: IfNotPresent
          args: [apply, /pools/pools.yaml, --watch, --yes, --listen, "0.0.0.0:9090"]
          envFrom:
            - secretRef:
                name: palette-maas
          ports:
            - name: http
              containerPort: 9090
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
          resources:
            requests:
              cpu: 10m
              memory: 128Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # Mount the whole folder: Kubernetes does not update a file that is mounted with subPath.
            - name: pools
              mountPath: /pools
              readOnly: true
            - name: workers
              mountPath: /workers
              readOnly: true
      volumes:
        - name: workers
          secret:
            secretName: palette-maas-workers
            optional: true
        - name: pools
          configMap:
            name: palette-maas
