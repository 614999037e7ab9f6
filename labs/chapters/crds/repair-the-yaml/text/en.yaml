terms:
  - { term: custom resource, chinese: 自定义资源 }
  - { term: schema, chinese: 模式 }
steps:
  established, short-name, keeps, refuses: |-
    A colleague pasted `crd.yaml` from a blog, without its indentation or all required fields. Repair it so that `good.yaml` is stored with its size and `bad.yaml` is rejected, and press **Apply**.

    `kubectl apply -f crd.yaml`
  missing: Think back to the file as your colleague pasted it.
predictions:
  missing:
    ask: Once the file is correctly indented, which required parts are still missing?
    options:
      group: the API group
      kind: the name of the kind
      schema: the schema
      scope: the scope
      storage: the storage version
checks:
  missing:
    title: The missing parts
    proves: A CRD needs names.kind, and a schema for every version.
  established:
    title: The CRD is established
    proves: The API server has accepted the CRD and serves the kind.
  short-name:
    title: "`kubectl get mcr` works"
    proves: kubectl discovers short names from the API server.
  keeps:
    title: good.yaml is stored with its size
    proves: The schema lists spec.size, so it is not pruned.
  refuses:
    title: bad.yaml is rejected
    proves: The API server validates every write against the schema.
messages:
  missing:
    expected: the two missing parts
    observed: "{right} of {total} right"
    next: Indent the original file, apply it, and read the “Required value” errors.
  missing/kind:
    expected: kind and schema
    observed: your answer omits the kind
    next: The plural and singular names are for URLs and kubectl. The CRD must also give the name that manifests use after `kind:`.
  missing/schema:
    expected: kind and schema
    observed: your answer omits the schema
    next: In apiextensions.k8s.io/v1, every version must describe its fields in a schema.
  established:
    expected: an established CRD
    observed: none
    happened: No CRD named `mycustomresources.samples.example.com` is established.
    next: Apply the file, then compare `kubectl get crds` with that name.
  established/flat:
    expected: an established CRD
    observed: "{error}"
    happened: "The file does not have the structure of a CRD: {error}"
    next: Indent the fields of `metadata`, `spec`, `versions` and `names` under their parents.
  established/both:
    expected: an established CRD
    observed: names.kind and the schema are missing
    happened: The structure is right, but two required fields are missing.
    next: Run `kubectl apply -f crd.yaml`. Each “Required value” gives the path of a missing part, and `good.yaml` shows what the kind must accept.
  established/schema:
    expected: an established CRD
    observed: the version has no schema
    happened: The CRD's version has no schema.
    next: Run `kubectl apply -f crd.yaml`. Each “Required value” gives the path of a missing part, and `good.yaml` shows what the kind must accept.
  established/kind:
    expected: an established CRD
    observed: names.kind is missing
    happened: The CRD does not name its kind.
    next: Run `kubectl apply -f crd.yaml`. Each “Required value” gives the path of a missing part, and `good.yaml` shows what the kind must accept.
  established/old:
    expected: an established CRD
    observed: apiextensions.k8s.io/v1beta1 is not served
    happened: The API server does not serve `apiextensions.k8s.io/v1beta1`.
    next: That version was removed in 1.22. Use apiextensions.k8s.io/v1.
  established/top:
    expected: an established CRD
    observed: spec.preserveUnknownFields cannot be true
    happened: The API server rejected `spec.preserveUnknownFields`.
    next: That setting belongs to the old v1beta1 API. Remove it and write a schema for spec.size.
  established/name:
    expected: an established CRD
    observed: its name is invalid
    happened: The API server rejected the CRD's name.
    next: Run `kubectl apply -f crd.yaml`. The error says what the name must be made of.
  short-name:
    expected: a list of objects
    observed: "{words}"
    happened: "`kubectl get mcr` failed: {words}"
    next: Check that the CRD lists mcr under names.shortNames, and that its version is served.
  keeps:
    expected: the object good with spec.size 3
    observed: it was not stored with that size
    happened: The object `good` was not stored with its size.
    next: Apply `good.yaml`, and compare any error and the stored object with your schema.
  refuses:
    expected: an error for the size “many”
    observed: no validation error
    happened: Validation did not reject the size “many”.
    next: Run `kubectl apply -f bad.yaml`. What does your schema say about the values of size?
  size-type:
    expected: a schema that accepts a number as the size and rejects a word
    happened: The schema does not accept every whole number as the size and reject everything else.
    next: Try an object with that size. Does every version's schema describe sizes in general?
phrases:
  rejected: another object with the size {size} was rejected
  accepted: another object with the size {size} was accepted
story:
  defined: kubectl apply -f crd.yaml
  good: kubectl apply -f good.yaml
  bad: kubectl apply -f bad.yaml
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - Only `apiVersion`, `kind`, `metadata` and `spec` belong at the top. `spec` holds `group`, `versions`, `scope` and `names`. Then apply the file and read the errors.
  - names needs the kind that good.yaml uses. The version needs schema.openAPIV3Schema, where each level has a type and each object has properties.
  - "Add `kind: MyCustomResource` under names. Under the version, add schema.openAPIV3Schema with type object, a property spec of type object, and within that a property size of type integer."
simplified:
  - The grader applies the three files in order, a few seconds apart.
