# The agents connect to this Service. The web UI's process listens on port 7500, and each command
# started with `kubectl exec`, such as `orrery sandbox`, takes the next free port.
apiVersion: v1
kind: Service
metadata:
  name: observer
spec:
  selector: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: observer }
  ports:
    - { name: agents-0, port: 7500 }
    - { name: agents-1, port: 7501 }
    - { name: agents-2, port: 7502 }
    - { name: agents-3, port: 7503 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: observer
spec:
  serviceName: observer
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: observer }
  template:
    metadata:
      labels: { app.kubernetes.io/name: orrery, app.kubernetes.io/component: observer }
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
        - name: observer
          image: orrery
          imagePullPolicy: IfNotPresent
          # The web UI listens on the pod's loopback address, so only `kubectl port-forward` reaches it.
          args: [--port, "7400", --no-open]
          env:
            - { name: ORRERY_AGENTS, value: "0.0.0.0:7500" }
            - { name: ORRERY_CLUSTER_KEY_FILE, value: /etc/orrery/cluster.key }
          readinessProbe:
            tcpSocket: { port: 7500 }
            periodSeconds: 2
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: key, mountPath: /etc/orrery, readOnly: true }
            - { name: state, mountPath: /var/lib/orrery }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: key
          secret: { secretName: cluster-key, defaultMode: 0440 }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
