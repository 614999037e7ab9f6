schema: workbook.lab/v2
version: 4
seed: 165
answer: files
claims: [001-08, 001-09, 004-35]
simulatedOnly: whole-cluster
cluster: { workers: 1 }
reducedCluster: true
files: [old.yaml, good.yaml, foreign.yaml, sneaky.yaml, test.yaml, policy.yaml]
editable: [policy.yaml]
setUp: [kubectl create namespace prod, kubectl create namespace dev, kubectl apply -f old.yaml]
schedules: 4
parameters: { waitSeconds: { from: 1, to: 10, step: 1, simplest: 1 } }
idle: [control-plane/garbage-collector-controller, control-plane/deployment-controller]
storyEvents: [CommandEnded]

predictions:
  - { id: unbound, kind: choice, options: [all-namespaces, nothing, warns] }

picture:
  view: trials
  gate: Admission
  hiddenUntil: kubectl get validatingadmissionpolicies -o name | grep -q .
  trials:
    - request: kubectl create -f foreign.yaml
      to: prod
      label: docker.io/registry.local/web
      fails: true
      why: >-
        kubectl get validatingadmissionpolicybindings -o json |
        jq -r '.items[].spec | "binding: \(.policyName), \(.validationActions | join(", "))"' | grep . &&
        kubectl get validatingadmissionpolicies -o jsonpath='{..validations[*].expression}'
    - { request: "kubectl run unseen -n prod --image=quay.io/web:1.0", label: quay.io/web, fails: true, spare: true }
    - request: kubectl run unseen -n prod --image=registry.local.example/web:1.0
      label: registry.local.example/web
      why: kubectl get validatingadmissionpolicies -o jsonpath='{..validations[*].expression}'
      fails: true
      spare: true
    - { request: kubectl create -f test.yaml, to: dev, label: "docker.io/web" }
    - { request: "kubectl run unseen -n default --image=quay.io/web:1.0", label: quay.io/web, spare: true }
    - request: kubectl create -f sneaky.yaml
      to: prod
      label: "init: docker.io/tool"
      fails: true
      why: kubectl get validatingadmissionpolicies -o jsonpath='{..expression}'
    - { request: kubectl create -f good.yaml, to: prod, label: "registry.local/web" }
    - request: kubectl set image pod/old app=quay.io/app:3.0 -n prod
      to: prod
      label: set image quay.io/app
      fails: true
      why: kubectl get validatingadmissionpolicies -o jsonpath='policy operations {..operations}' | tr -d '"'
    - { request: kubectl label pod old -n prod team=shop --overwrite, to: prod, label: label pod old }

checks:
  - id: unbound
    prediction: unbound
    diagnoses:
      - { answer: all-namespaces, misconception: api-server/policy-works-by-itself }
      - { answer: warns, misconception: api-server/policy-works-by-itself }
  - { id: good, guard: true, critical: true, code: true }
  - { id: test, guard: true, critical: true, code: true }
  - { id: old, guard: true, code: true }
  - { id: foreign, points: 2, code: true }
  - { id: sneaky, points: 2, code: true }
  - { id: changed, points: 2, code: true }
prerequisites: { old: [good], sneaky: ["foreign:foreign"], changed: [good, "foreign:foreign"] }
