# The observer recognizes an agent by its disk. A StatefulSet gives a replacement pod the same volume,
# so the pod's nodes return with their data. Each agent reports its pod's address to the observer.
apiVersion: v1
kind: Service
metadata:
  name: agent
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: agent }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: agent
spec:
  serviceName: agent
  replicas: 5
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: agent }
  template:
    metadata:
      labels: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: agent }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: agent
          image: orrery
          imagePullPolicy: IfNotPresent
          args: [agent, --observer, "observer:7500"]
          env:
            - { name: ORRERY_CLUSTER_KEY_FILE, value: /etc/orrery/cluster.key }
          # There is no CPU limit, because a throttled node misses its heartbeats and timeouts.
          resources:
            requests: { cpu: 20m, memory: 32Mi }
            limits: { memory: 1Gi }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: key, mountPath: /etc/orrery, readOnly: true }
            - { name: disk, mountPath: /var/lib/orrery }
      volumes:
        - name: key
          secret: { secretName: cluster-key, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: disk
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
