right:
  two-validations:
    says: one rule for containers and one for init containers
    edits:
      policy.yaml: |
        -  variables:
        -    - name: images
        -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
        -    - name: before
        -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
           validations:
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        -      message: images come from registry.local
        +    - expression: "object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.containers.exists(o, o.image == c.image)))"
        +    - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/'))"
  in-the-policy:
    says: the namespace is chosen in the policy
    edits:
      policy.yaml: |
        @@
           matchConstraints:
        +    namespaceSelector:
        +      matchLabels: { kubernetes.io/metadata.name: prod }
        @@
        -  matchResources:
        -    namespaceSelector:
        -      matchLabels: { kubernetes.io/metadata.name: prod }
  warn-too:
    says: it denies and audits
    edits:
      policy.yaml: |
        -  validationActions: [Deny]
        +  validationActions: [Deny, Audit]

wrong:
  no-slash:
    says: tests the prefix without its slash
    edits:
      policy.yaml: |
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: variables.images.all(i, i.startsWith('registry.local') || i in variables.before)
    fails: foreign
    message: foreign/unseen
  not-docker:
    says: rejects only the registry of the examples
    edits:
      policy.yaml: |
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: variables.images.all(i, !i.startsWith('docker.io/') || i in variables.before)
    fails: foreign
    message: foreign/unseen
  everywhere:
    says: without a binding it holds everywhere
    answers: { unbound: all-namespaces }
    fails: unbound
    message: unbound/all-namespaces
  warns:
    says: without a binding it warns
    answers: { unbound: warns }
    fails: unbound
    message: unbound/warns
  no-binding:
    edits:
      policy.yaml: |
        ----
        -apiVersion: admissionregistration.k8s.io/v1
        -kind: ValidatingAdmissionPolicyBinding
        -metadata:
        -  name: from-registry
        -spec:
        -  policyName: from-registry
        -  validationActions: [Deny]
        -  matchResources:
        -    namespaceSelector:
        -      matchLabels: { kubernetes.io/metadata.name: prod }
    fails: foreign
    message: foreign/unbound
  as-given:
    says: the template, with a binding
    edits:
      policy.yaml: |
        -        operations: [CREATE, UPDATE]
        +        operations: [CREATE]
                 resources: [pods]
        -  variables:
        -    - name: images
        -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
        -    - name: before
        -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
           validations:
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: object.spec.containers.all(c, c.image.startsWith('registry.local/'))
    fails: sneaky
  no-init:
    says: forgets the init containers
    edits:
      policy.yaml: |
        -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
        +      expression: "object.spec.containers.map(c, c.image)"
    fails: sneaky
  create-only:
    says: looks at new Pods only
    edits:
      policy.yaml: |
        -        operations: [CREATE, UPDATE]
        +        operations: [CREATE]
    fails: changed
  old-forbidden:
    says: forbids any change of an old Pod
    edits:
      policy.yaml: |
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: variables.images.all(i, i.startsWith('registry.local/'))
    fails: old
  everywhere-bound:
    says: binds it in every namespace
    edits:
      policy.yaml: |
        -  matchResources:
        -    namespaceSelector:
        -      matchLabels: { kubernetes.io/metadata.name: prod }
    fails: test
  only-audit:
    says: audits in place of denying
    edits:
      policy.yaml: |
        -  validationActions: [Deny]
        +  validationActions: [Audit]
    fails: foreign
    message: foreign/no-deny
  only-warn:
    says: warns in place of denying
    edits:
      policy.yaml: |
        -  validationActions: [Deny]
        +  validationActions: [Warn]
    fails: sneaky
    message: foreign/no-deny
  anywhere:
    says: looks for the registry anywhere in the name
    edits:
      policy.yaml: |
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: variables.images.all(i, i.contains('registry.local') || i in variables.before)
    fails: foreign
    message: foreign/anywhere
  whole-registry:
    says: compares the whole image
    edits:
      policy.yaml: |
        -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
        +    - expression: variables.images.all(i, i == 'registry.local' || i in variables.before)
    fails: good
    message: command-failed
  all-but-dev:
    says: restricts every namespace except dev
    edits:
      policy.yaml: |
        -      matchLabels: { kubernetes.io/metadata.name: prod }
        +      matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [dev] }]
    fails: test
    message: too-strict

standard: [answers]

harmless:
  comment:
    says: a comment
    edits:
      policy.yaml: |
        +# mine
         apiVersion: admissionregistration.k8s.io/v1
         kind: ValidatingAdmissionPolicy
  other-message:
    says: another message
    edits:
      policy.yaml: |
        -      message: images come from registry.local
        +      message: wrong registry
  label:
    says: a label on the policy
    edits:
      policy.yaml: |
        +  labels: { a: b }
         spec:
           failurePolicy: Fail

blind:
  right:
    - says: Checks containers and init containers on create and update, and accepts unchanged images
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && has(oldObject.spec.containers) && oldObject.spec.containers.exists(o, o.name == c.name && o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && has(oldObject.spec.initContainers) && oldObject.spec.initContainers.exists(o, o.name == c.name && o.image == c.image)))
          +      message: images come from registry.local
    - says: Uses variables, a regular expression and a binding with matchExpressions
      edits:
        policy.yaml: |
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
          +      expression: "request.operation == 'CREATE' ? [] : oldObject.spec.containers.map(c, c.image) + (has(oldObject.spec.initContainers) ? oldObject.spec.initContainers.map(c, c.image) : [])"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        variables.images.all(i, i.matches('^registry[.]local/') || i in variables.before)
          @@
           kind: ValidatingAdmissionPolicyBinding
           metadata:
          -  name: from-registry
          +  name: prod-images
          @@
          -  validationActions: [Deny]
          +  validationActions: [Deny, Audit]
          @@
          -      matchLabels: { kubernetes.io/metadata.name: prod }
          +      matchExpressions: [{ key: kubernetes.io/metadata.name, operator: In, values: [prod] }]
    - says: Checks containers and init containers, lets each keep its image, and binds the policy to prod
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.containers.exists(o, o.name == c.name && o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.initContainers.exists(o, o.name == c.name && o.image == c.image)))
          +      message: images come from registry.local
    - says: Uses another name, variables, a regular expression, the reason Forbidden and a match condition instead of a namespace selector
      from: start
      edits:
        policy.yaml: |
          -  name: from-registry
          +  name: trusted-images
          @@
          -        operations: [CREATE]
          +        operations: [CREATE, UPDATE]
                   resources: [pods]
          +  matchConditions:
          +    - name: only-prod
          +      expression: request.namespace == 'prod'
          +  variables:
          +    - name: now
          +      expression: "object.spec.containers + (has(object.spec.initContainers) ? object.spec.initContainers : [])"
          +    - name: before
          +      expression: "request.operation == 'CREATE' ? [] : oldObject.spec.containers + (has(oldObject.spec.initContainers) ? oldObject.spec.initContainers : [])"
             validations:
          -    - expression: object.spec.containers.all(c, c.image.startsWith('registry.local/'))
          -      message: images come from registry.local
          +    - expression: "variables.now.all(c, c.image.matches('^registry[.]local/') || variables.before.exists(o, o.name == c.name && o.image == c.image))"
          +      reason: Forbidden
          +      message: this registry is not allowed
          +---
          +apiVersion: admissionregistration.k8s.io/v1
          +kind: ValidatingAdmissionPolicyBinding
          +metadata:
          +  name: trusted-images
          +spec:
          +  policyName: trusted-images
          +  validationActions: [Deny, Audit]
    - says: Exempts any image that a container of the Pod already has
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.containers.exists(o, o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.initContainers.exists(o, o.image == c.image)))
          +      message: images come from registry.local
    - says: Lets containers keep their images, and always checks init containers
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.containers.exists(o, o.name == c.name && o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/'))
          +      message: images come from registry.local
  wrong:
    - says: Omits the slash from the prefix, so images from registry.local.example.com are accepted
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local') || (oldObject != null && has(oldObject.spec.containers) && oldObject.spec.containers.exists(o, o.name == c.name && o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local') || (oldObject != null && has(oldObject.spec.initContainers) && oldObject.spec.initContainers.exists(o, o.name == c.name && o.image == c.image)))
          +      message: images come from registry.local
    - says: Exempts every Pod named old, which can then use any image from another registry
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || object.metadata.name == 'old')
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/') || object.metadata.name == 'old')
          +      message: images come from registry.local
    - says: Checks init containers only on creation, so an update can change their images to another registry
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && has(oldObject.spec.containers) && oldObject.spec.containers.exists(o, o.name == c.name && o.image == c.image)))
                 message: images come from registry.local
          +    - expression: >-
          +        request.operation == 'UPDATE' || !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/'))
          +      message: images come from registry.local
    - says: Lets a container that has a foreign image change to any other foreign image, although it may only keep its image
      edits:
        policy.yaml: |
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          +    - expression: >-
          +        object.spec.containers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.containers.exists(o, o.name == c.name && !o.image.startsWith('registry.local/'))))
                 message: images come from registry.local
          +    - expression: >-
          +        !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.local/') || (oldObject != null && oldObject.spec.initContainers.exists(o, o.name == c.name && !o.image.startsWith('registry.local/'))))
          +      message: images come from registry.local
    - says: Leaves the dot unescaped in a regular expression, so registry-local/ is accepted
      edits:
        policy.yaml: |
          -      - apiGroups: [""]
          -        apiVersions: [v1]
          -        operations: [CREATE, UPDATE]
          -        resources: [pods]
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
          +    - apiGroups:
          +      - ''
          +      apiVersions:
          +      - v1
          +      operations:
          +      - CREATE
          +      - UPDATE
          +      resources:
          +      - pods
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          -      message: images come from registry.local
          +  - expression: variables.current.all(c, c.image.matches('^registry.local/') || variables.old.exists(o,
          +      o.name == c.name && o.image == c.image))
          +    message: images come from registry.local
          +  variables:
          +  - name: current
          +    expression: 'object.spec.containers + (has(object.spec.initContainers) ? object.spec.initContainers
          +      : [])'
          +  - name: old
          +    expression: 'oldObject == null ? [] : oldObject.spec.containers + (has(oldObject.spec.initContainers)
          +      ? oldObject.spec.initContainers : [])'
          @@
          -  validationActions: [Deny]
          +  validationActions:
          +  - Deny
          @@
          -      matchLabels: { kubernetes.io/metadata.name: prod }
          +      matchLabels:
          +        kubernetes.io/metadata.name: prod
    - says: Exempts the image docker.io/old:1.0 in every update, so it can be brought into another Pod
      edits:
        policy.yaml: |
          -      - apiGroups: [""]
          -        apiVersions: [v1]
          -        operations: [CREATE, UPDATE]
          -        resources: [pods]
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
          +    - apiGroups:
          +      - ''
          +      apiVersions:
          +      - v1
          +      operations:
          +      - CREATE
          +      - UPDATE
          +      resources:
          +      - pods
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          -      message: images come from registry.local
          +  - expression: variables.current.all(c, c.image.startsWith('registry.local/') ||
          +      (oldObject != null && c.image == 'docker.io/old:1.0'))
          +    message: images come from registry.local
          +  variables:
          +  - name: current
          +    expression: 'object.spec.containers + (has(object.spec.initContainers) ? object.spec.initContainers
          +      : [])'
          @@
          -  validationActions: [Deny]
          +  validationActions:
          +  - Deny
          @@
          -      matchLabels: { kubernetes.io/metadata.name: prod }
          +      matchLabels:
          +        kubernetes.io/metadata.name: prod
    - says: Compares old and new images without their tags, so an update can bring a new foreign image into old
      edits:
        policy.yaml: |
          -      - apiGroups: [""]
          -        apiVersions: [v1]
          -        operations: [CREATE, UPDATE]
          -        resources: [pods]
          -  variables:
          -    - name: images
          -      expression: "object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])"
          -    - name: before
          -      expression: "oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)"
          +    - apiGroups:
          +      - ''
          +      apiVersions:
          +      - v1
          +      operations:
          +      - CREATE
          +      - UPDATE
          +      resources:
          +      - pods
             validations:
          -    - expression: variables.images.all(i, i.startsWith('registry.local/') || i in variables.before)
          -      message: images come from registry.local
          +  - expression: variables.current.all(c, c.image.startsWith('registry.local/') ||
          +      variables.old.exists(o, o.name == c.name && o.image.split(':')[0] == c.image.split(':')[0]))
          +    message: images come from registry.local
          +  variables:
          +  - name: current
          +    expression: 'object.spec.containers + (has(object.spec.initContainers) ? object.spec.initContainers
          +      : [])'
          +  - name: old
          +    expression: 'oldObject == null ? [] : oldObject.spec.containers + (has(oldObject.spec.initContainers)
          +      ? oldObject.spec.initContainers : [])'
          @@
          -  validationActions: [Deny]
          +  validationActions:
          +  - Deny
          @@
          -      matchLabels: { kubernetes.io/metadata.name: prod }
          +      matchLabels:
          +        kubernetes.io/metadata.name: prod

survivors:
  longer:policy.yaml#1.metadata.name: a binding may have any name

redundant:
  foreign: a rule that admits a foreign image on creation usually admits it on update too; this check names the simplest case
  sneaky: a rule that ignores init containers ignores them on update too; this check names the cause
  good: a good Pod that was refused has no image to change either; it says that a right Pod was refused
evidence:
  unbound: { recording: test/parity/data/keys/api.txt }
