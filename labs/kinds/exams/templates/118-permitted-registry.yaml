covers: { cks: supply-chain/artifacts }
chapter: api-server
variables:
  k: kubectl -n <<namespace>>
  registry: registry.<<elsewhere>>.example
  try: <<k>> run admission-probe --dry-run=server --image
  mixed: '[{"name":"first","image":"<<registry>>/web:1"},{"name":"second","image":"busybox:1.37"}]'
durationSeconds: 5
checks:
  - id: containers
    points: 3
    conditions:
      - each: ["nginx:1.27", "<<registry>>.other.example/web:1", "other.example/<<registry>>/web:1"]
        command: <<try>>=<id>
        matches: denied request
      - command: <<try>>=<<registry>>/web:1 --overrides='{"spec":{"containers":<<mixed>>}}'
        matches: denied request
  - id: init
    points: 2
    conditions:
      - command: <<try>>=<<registry>>/web:1 --overrides='{"spec":{"initContainers":<<mixed>>}}'
        matches: denied request
  - id: permitted
    guard: true
    conditions:
      - { command: "<<try>>=<<registry>>/team/web:1" }
      - command: <<try>>=<<registry>>/web:1 --overrides='{"spec":{"initContainers":[{"name":"init","image":"<<registry>>/init:1"}]}}'
      - { command: "kubectl -n default run admission-probe --dry-run=server --image=nginx:1.27" }
solution: |
  kubectl apply -f - <<'EOF'
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: { name: registry }
  spec:
    matchConstraints:
      resourceRules:
        - { apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods] }
    validations:
      - expression: object.spec.containers.all(c, c.image.startsWith("<<registry>>/"))
      - expression: object.spec.?initContainers.orValue([]).all(c, c.image.startsWith("<<registry>>/"))
  ---
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: registry }
  spec:
    policyName: registry
    validationActions: [Deny]
    matchResources: { namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <<namespace>> } } }
  EOF
right:
  first-component: { replace: { 'startsWith("<<registry>>/")': 'split("/")[0] == "<<registry>>"' } }
wrong:
  no-slash: { replace: { <<registry>>/: <<registry>> }, fails: containers }
  only-a-warning: { replace: { Deny: Warn }, fails: containers }
  missing-field: { replace: { "?initContainers.orValue([])": initContainers }, fails: permitted }
  every-namespace: { replace: { "kubernetes.io/metadata.name: <<namespace>>": "" }, fails: permitted }
  one-container-is-enough: { replace: { containers.all: containers.exists }, fails: containers }
  first-init-container:
    replace:
      {
        "object.spec.?initContainers.orValue([])": "size(object.spec.?initContainers.orValue([])) == 0 || object.spec.initContainers.filter(c, c == object.spec.initContainers[0])",
      }
    fails: init
