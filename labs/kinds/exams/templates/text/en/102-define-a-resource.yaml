title: Define a custom resource
task: |
  1. Define the namespaced kind `<<names.kind>>` in `<<group>>/v1`, with the plural `<<names.plural>>` and the short name `<<names.short>>`.
  2. Its `spec` must contain `partitions`, an integer from 1 to <<max>>. The API server must reject other values.
  3. In the namespace `<<namespace>>`, create the <<names.kind>> `<<app>>` with <<partitions>> partitions.
checks:
  defined: The API serves the new kind
  validated: Only valid numbers of partitions are accepted
  created: The <<names.kind>> exists
explanation: |
  A CustomResourceDefinition must be named `PLURAL.GROUP`. The API server validates each object against the schema, in which `required` belongs to the object that has the field.
