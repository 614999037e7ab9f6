right:
  limits:
    says: from 1 to 10
    edits:
      crd.yaml: |
        @@
                           type: integer
        +                  minimum: 1
        +                  maximum: 10
  required:
    says: size is required
    edits:
      crd.yaml: |
        @@
                       type: object
        +              required: [size]
  status-too:
    says: with a status
    edits:
      crd.yaml: |
        @@
               storage: true
        +      subresources: { status: {} }
  other-plural:
    edits:
      crd.yaml: |
        -  name: mycustomresources.samples.example.com
        +  name: samples.samples.example.com
        @@
        -    plural: mycustomresources
        +    plural: samples

wrong:
  only-kind:
    says: the schema may be left out
    answers: { missing: [kind] }
    fails: missing
    message: missing/schema
  only-schema:
    says: the kind follows from the names
    answers: { missing: [schema] }
    fails: missing
    message: missing/kind
  indented:
    says: only indents
    edits:
      crd.yaml: |
        -      schema:
        -        openAPIV3Schema:
        -          type: object
        -          properties:
        -            spec:
        -              type: object
        -              properties:
        -                size:
        -                  type: integer
        @@
        -    kind: MyCustomResource
    fails: established
    message: established/both
  no-schema:
    edits:
      crd.yaml: |
        -      schema:
        -        openAPIV3Schema:
        -          type: object
        -          properties:
        -            spec:
        -              type: object
        -              properties:
        -                size:
        -                  type: integer
    fails: established
    message: established/schema
  no-kind:
    edits:
      crd.yaml: |
        -    kind: MyCustomResource
    fails: established
    message: established/kind
  old-version:
    says: the version from before 1.22
    edits:
      crd.yaml: |
        -apiVersion: apiextensions.k8s.io/v1
        +apiVersion: apiextensions.k8s.io/v1beta1
    fails: established
    message: established/old
  at-the-top:
    says: preserveUnknownFields in the spec, as it used to be
    edits:
      crd.yaml: |
        @@
         spec:
        +  preserveUnknownFields: true
    fails: established
    message: established/top
  other-name:
    says: a name of its own choice
    edits:
      crd.yaml: |
        -  name: mycustomresources.samples.example.com
        +  name: my-definition
    fails: established
    message: established/name
  bare-object:
    says: a schema that knows no field
    edits:
      crd.yaml: |
        -          properties:
        -            spec:
        -              type: object
        -              properties:
        -                size:
        -                  type: integer
    fails: keeps
    message: command-failed
  anything:
    says: a schema that takes everything
    edits:
      crd.yaml: |
        -          properties:
        -            spec:
        -              type: object
        -              properties:
        -                size:
        -                  type: integer
        +          x-kubernetes-preserve-unknown-fields: true
    fails: refuses
  other-short-name:
    says: another short name
    edits:
      crd.yaml: |
        -      - mcr
        +      - mine
    fails: short-name

standard: []

harmless:
  other-order: { says: the answers in another order, answers: { missing: [schema, kind] } }
  capitals: { says: with capital letters, answers: { missing: [Kind, Schema] } }
  comment:
    says: a comment
    edits:
      crd.yaml: |
        +# mine
         apiVersion: apiextensions.k8s.io/v1
  document-marks:
    says: marks around the document
    edits:
      crd.yaml: |
        +---
         apiVersion: apiextensions.k8s.io/v1
        @@
        +...
  quoted:
    says: the API version in quotes
    edits:
      crd.yaml: |
        -apiVersion: apiextensions.k8s.io/v1
        +apiVersion: "apiextensions.k8s.io/v1"
  flow-style:
    says: short names on one line
    edits:
      crd.yaml: |
        -    shortNames:
        -      - mcr
        +    shortNames: [mcr]
  flat-list:
    says: list items without spaces of their own
    edits:
      crd.yaml: |
        -      - mcr
        +    - mcr
  label:
    says: a label
    edits:
      crd.yaml: |
        @@
         metadata:
        +  labels: { by: me }
  list-kind:
    says: the kind of the list written out
    edits:
      crd.yaml: |
        @@
             kind: MyCustomResource
        +    listKind: MyCustomResourceList

blind:
  right:
    - says: Restores the indentation and adds the kind and a schema with an integer size
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer }
    - says: Adds a required, bounded size, a second short name and a category
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mycr, mcr]
          +    listKind: MyCustomResourceList
          +    categories: [samples]
          @@
          +              required: [size]
                         properties:
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer, format: int32, minimum: 1, maximum: 10 }
    - says: Restores the indentation and adds the kind and an integer schema
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer }
    - says: Uses a required number with a minimum, a second short name, a status subresource and an unserved older version
      edits:
        crd.yaml: |
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mycr, mcr]
             versions:
          +    - name: v1alpha1
          +      served: false
          +      storage: false
          +      schema: { openAPIV3Schema: { type: object } }
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: number, minimum: 0 }
          +              required: [size]
          +            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
          +      subresources: { status: {} }
  wrong:
    - says: Accepts an integer or any string as the size, so bad.yaml is not rejected
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { x-kubernetes-int-or-string: true }
    - says: Loses the short name mcr, so kubectl get mcr does not work
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcrs]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer }
    - says: Rejects the object by its name bad instead of its size, so the size many is still accepted
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
                     type: object
          +          x-kubernetes-validations:
          +            - rule: self.metadata.name != 'bad'
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { x-kubernetes-int-or-string: true }
    - says: Accepts only the sizes 3 and 4, although other sizes must be treated alike
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer, enum: [3, 4] }
    - says: Rejects only lowercase words, so the word Many is accepted as a size
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { x-kubernetes-int-or-string: true, pattern: "^[^a-z]" }
    - says: Accepts words that end like a quantity suffix, such as mini, although a word must be rejected
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { x-kubernetes-int-or-string: true, pattern: "^[0-9]+$|i$" }
    - says: Serves a second version without validation, through which any word is accepted as the size
      edits:
        crd.yaml: |
          @@
             group: samples.example.com
          +  scope: Namespaced
          +  names:
          +    kind: MyCustomResource
          +    plural: mycustomresources
          +    singular: mycustomresource
          +    shortNames: [mcr]
          @@
          -                size:
          -                  type: integer
          -  scope: Namespaced
          -  names:
          -    kind: MyCustomResource
          -    plural: mycustomresources
          -    singular: mycustomresource
          -    shortNames:
          -      - mcr
          +                size: { type: integer }
          +    - name: v1beta1
          +      served: true
          +      storage: false
          +      schema:
          +        openAPIV3Schema:
          +          type: object
          +          properties:
          +            spec:
          +              type: object
          +              x-kubernetes-preserve-unknown-fields: true

survivors:
  longer:crd.yaml#0.spec.names.singular: the singular name is free, and nobody asks by it here

redundant:
  established: says what is wrong with the definition, without which nothing else works
evidence:
  missing: { recording: test/parity/data/keys/lab-api.txt }
