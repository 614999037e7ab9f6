right:
  - says: Restores the indentation and adds the kind and a schema with an integer size
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: mycustomresources.samples.example.com
        spec:
          group: samples.example.com
          scope: Namespaced
          names:
            kind: MyCustomResource
            plural: mycustomresources
            singular: mycustomresource
            shortNames: [mcr]
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: { type: integer }
  - says: Adds a required, bounded size, a second short name and a category
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: mycustomresources.samples.example.com
        spec:
          group: samples.example.com
          scope: Namespaced
          names:
            kind: MyCustomResource
            plural: mycustomresources
            singular: mycustomresource
            shortNames: [mycr, mcr]
            listKind: MyCustomResourceList
            categories: [samples]
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      required: [size]
                      properties:
                        size: { type: integer, format: int32, minimum: 1, maximum: 10 }
wrong:
  - says: Accepts an integer or any string as the size, so bad.yaml is not rejected
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: mycustomresources.samples.example.com
        spec:
          group: samples.example.com
          scope: Namespaced
          names:
            kind: MyCustomResource
            plural: mycustomresources
            singular: mycustomresource
            shortNames: [mcr]
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: { x-kubernetes-int-or-string: true }
  - says: Loses the short name mcr, so kubectl get mcr does not work
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: mycustomresources.samples.example.com
        spec:
          group: samples.example.com
          scope: Namespaced
          names:
            kind: MyCustomResource
            plural: mycustomresources
            singular: mycustomresource
            shortNames: [mcrs]
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: { type: integer }
  - says: Rejects the object by its name bad instead of its size, so the size many is still accepted
    files:
      crd.yaml: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: mycustomresources.samples.example.com
        spec:
          group: samples.example.com
          scope: Namespaced
          names:
            kind: MyCustomResource
            plural: mycustomresources
            singular: mycustomresource
            shortNames: [mcr]
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  x-kubernetes-validations:
                    - rule: self.metadata.name != 'bad'
                  properties:
                    spec:
                      type: object
                      properties:
                        size: { x-kubernetes-int-or-string: true }
