version: 1
touches: [policies]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: quarantine }
    spec:
      podSelector: { matchLabels: { quarantine: "true" } }
      policyTypes: [Ingress, Egress]
    EOF
