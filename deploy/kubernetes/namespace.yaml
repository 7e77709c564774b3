apiVersion: v1
kind: Namespace
metadata:
  name: orrery
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
# The nodes' Redis and Kafka ports have no authentication, so only pods in this namespace may connect.
# The policy lists no ports because each node chooses its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: same-namespace
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {}
