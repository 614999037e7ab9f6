right:
  both-know-both:
    says: both versions know both fields
    edits:
      crd.yaml: |
        +                volume: { type: integer }
             - name: v1
  new-first:
    says: the new version stands first
    from: start
    edits:
      crd.yaml: |
        -    - name: v1alpha1
        +    - name: v1
        @@
        +                volume: { type: integer }
        +    - name: v1alpha1
        +      served: true
        +      storage: false
        +      schema:
        +        openAPIV3Schema:
        +          type: object
        +          properties:
        +            spec:
        +              type: object
        +              properties:
        +                litres: { type: integer }
  deprecated:
    says: warns users of the old version
    edits:
      crd.yaml: |
        @@
             - name: v1alpha1
        +      deprecated: true
  anything:
    says: the new version keeps fields that it does not know
    edits:
      crd.yaml: |
        +              x-kubernetes-preserve-unknown-fields: true
                       properties:
        -                litres: { type: integer }
                         volume: { type: integer }

wrong:
  pruned:
    says: the field is lost at once
    answers: { renamed: nothing }
    fails: renamed
    message: renamed/nothing
  translated:
    says: the field is renamed for them
    answers: { renamed: volume }
    fails: renamed
    message: renamed/volume
  only-new:
    says: only the new version is stored
    answers: { stored: [v1] }
    fails: stored
    message: stored/v1alpha1
  renamed-only:
    move: harmful
    says: renames the field
    edits:
      crd.yaml: |
        -                litres: { type: integer }
                         volume: { type: integer }
    fails: old-clients
  both-stored:
    says: stores both versions
    edits:
      crd.yaml: |
        -      storage: false
        +      storage: true
    fails: storage
    message: storage/two
  old-dropped:
    says: takes the old version away
    from: start
    edits:
      crd.yaml: |
        -    - name: v1alpha1
        +    - name: v1
        @@
        +                volume: { type: integer }
    fails: storage
    message: storage/dropped
  old-not-served:
    says: stops serving the old version
    edits:
      crd.yaml: |
        @@
             - name: v1alpha1
        -      served: true
        +      served: false
    fails: old-clients
    message: old-clients/not-served
  not-moved:
    says: goes on storing the old version
    edits:
      crd.yaml: |
        -      storage: false
        +      storage: true
        @@
             - name: v1
               served: true
        -      storage: true
        +      storage: false
    fails: storage
  no-new-field:
    says: only copies the old version
    edits:
      crd.yaml: |
        -                volume: { type: integer }
    fails: new-field
    message: command-failed

standard: []

harmless:
  other-order: { says: the versions in another order, answers: { stored: [v1alpha1, v1] } }
  spaces: { says: spaces around the answer, answers: { renamed: " litres " } }
  capitals: { says: capital letters, answers: { renamed: LITRES } }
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
  label:
    says: a label
    edits:
      crd.yaml: |
        @@
         metadata:
        +  labels: { by: me }
  short-name:
    says: a short name
    edits:
      crd.yaml: |
        -  names: { kind: Tank, plural: tanks, singular: tank }
        +  names: { kind: Tank, plural: tanks, singular: tank, shortNames: [tk] }
  no-conversion:
    says: the strategy None written out
    edits:
      crd.yaml: |
        @@
           names: { kind: Tank, plural: tanks, singular: tank }
        +  conversion: { strategy: None }

blind:
  right:
    - says: Adds v1 as the storage version and lists both fields in both versions
      edits:
        crd.yaml: |
          +                volume: { type: integer }
               - name: v1
    - says: Preserves unknown fields in both versions and deprecates v1alpha1
      from: start
      edits:
        crd.yaml: |
          -    - name: v1alpha1
          +    - name: v1
          @@
          +              x-kubernetes-preserve-unknown-fields: true
                         properties:
          +                volume: { type: integer }
          +    - name: v1alpha1
          +      served: true
          +      storage: false
          +      deprecated: true
          +      schema:
          +        openAPIV3Schema:
          +          type: object
          +          properties:
          +            spec:
          +              type: object
          +              x-kubernetes-preserve-unknown-fields: true
          +              properties:
                           litres: { type: integer }
          +  conversion: { strategy: None }
    - says: Lists both fields in both versions
      edits:
        crd.yaml: |
          +                volume: { type: integer }
               - name: v1
    - says: Lists v1 first, preserves unknown fields in both versions and deprecates v1alpha1
      from: start
      edits:
        crd.yaml: |
          -    - name: v1alpha1
          +    - name: v1
          @@
          +              x-kubernetes-preserve-unknown-fields: true
                         properties:
          +                volume: { type: integer }
          +    - name: v1alpha1
          +      served: true
          +      storage: false
          +      schema:
          +        openAPIV3Schema:
          +          type: object
          +          properties:
          +            spec:
          +              type: object
          +              x-kubernetes-preserve-unknown-fields: true
          +              properties:
                           litres: { type: integer }
          +      deprecated: true
          +  conversion: { strategy: None }
  wrong:
    - says: Hides the lost field behind a default of 10, so south and west no longer return their litres
      edits:
        crd.yaml: |
          -                litres: { type: integer }
          +                litres: { type: integer, default: 10 }
               - name: v1
          @@
          -                litres: { type: integer }
    - says: Keeps v1alpha1 as the storage version, although v1 must be
      edits:
        crd.yaml: |
          -      storage: false
          +      storage: true
          @@
          +                volume: { type: integer }
               - name: v1
          @@
               - name: v1
                 served: true
          -      storage: true
          +      storage: false
    - says: Lists both fields only in v1alpha1, so litres is pruned when a Tank is updated through v1
      edits:
        crd.yaml: |
          +                volume: { type: integer }
               - name: v1
          @@
                 storage: true
                 schema:
                   openAPIV3Schema:
                     type: object
                     properties:
                       spec:
                         type: object
                         properties:
          -                litres: { type: integer }
    - says: Replaces the lost litres with a default of 10, so south and west lose their values
      edits:
        crd.yaml: |
          -                litres: { type: integer }
          +                litres: { type: integer, default: 10 }
               - name: v1
          @@
          -                litres: { type: integer }
    - says: Declares litres as a string in v1, so the three Tanks do not keep a valid value through an update
      edits:
        crd.yaml: |
          +                volume: { type: integer }
               - name: v1
          @@
                 storage: true
                 schema:
                   openAPIV3Schema:
                     type: object
                     properties:
                       spec:
                         type: object
                         properties:
          -                litres: { type: integer }
          +                litres: { type: string }
    - says: Preserves unknown fields only at the root of v1, so litres is still pruned from spec
      edits:
        crd.yaml: |
          +                volume: { type: integer }
               - name: v1
          @@
                 storage: true
                 schema:
                   openAPIV3Schema:
          +          x-kubernetes-preserve-unknown-fields: true
          @@
                     x-kubernetes-preserve-unknown-fields: true
                     type: object
                     properties:
                       spec:
                         type: object
                         properties:
          -                litres: { type: integer }

redundant:
  storage: says why the new field is lost while the old version is stored
evidence:
  renamed: { recording: test/parity/data/keys/api.txt }
  stored: { recording: test/parity/data/keys/api.txt }
