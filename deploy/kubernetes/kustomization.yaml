# Runs the observer and five agents on Kubernetes. See docs/deploy.md.
#
#   kubectl apply -k deploy/kubernetes
#   kubectl -n orrery create secret generic cluster-key --from-file=cluster.key
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orrery
resources:
  - namespace.yaml
  - observer.yaml
  - agent.yaml
images:
  - name: orrery
    newName: orrery # Name the image in your registry here, such as registry.example.org/orrery.
    newTag: latest
