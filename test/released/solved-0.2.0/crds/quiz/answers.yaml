# Write each answer after its colon. Each question is worth one point.

# You define the kind `Site` and create one with `size: 3`. Nothing else is installed. What exists a minute later?
#   a) The Site and a warning event
#   b) The Site and no other new objects
#   c) The Site and three new Pods
# Write one letter.
alone: "b"

# A CRD has the group `example.com` and the plural `sites`. You name it `my-sites`. What does the API server do?
#   a) It accepts the CRD as written
#   b) It renames the CRD to match
#   c) It rejects the CRD as invalid
# Write one letter.
name: "c"

# You apply an `apiextensions.k8s.io/v1` CRD whose only version has no schema. What happens?
#   a) It is rejected as incomplete
#   b) It is accepted and allows any fields
#   c) It is accepted and infers a schema
# Write one letter.
no-schema: "a"

# A file contains a new CRD followed by an object of its kind. You run `kubectl apply` on it once. What happens to the object?
#   a) It fails with an unknown-kind error
#   b) It is queued and created later
#   c) It is created with the CRD
# Write one letter.
one-file: "a"

# A schema lists only `spec.size`. You apply an object with `size: 3` and `color: red`, using `--validate=false`. What is stored?
#   a) Both the size and the color
#   b) Only the size field
#   c) Both, with the color hidden
# Write one letter.
colour: "b"

# A CRD has the versions `v1` and `v2`, both with `storage: true`. What does the API server do?
#   a) It stores each object twice
#   b) It rejects the CRD as invalid
#   c) It stores only the first version
# Write one letter.
two-storages: "b"

# Objects were stored as `v1` with the field `size`. You make `v2` the storage version, with `width` instead and no webhook. What does a `v1` client read?
#   a) Objects with their original size
#   b) Objects with a size copied from width
#   c) Objects with no size field
# Write one letter.
renamed: "c"

# You delete a CRD that has several objects, then apply it again a minute later. What has happened to the objects?
#   a) They blocked the CRD's deletion
#   b) They are permanently deleted
#   c) They reappear with the CRD
# Write one letter.
deleted: "b"

# You have just installed a CRD for `Site`, and created no roles. What does `kubectl auth can-i list sites` print for the ServiceAccount `default`?
#   a) `no`
#   b) An error, as no Site exists
#   c) `yes`
# Write one letter.
rights: "a"

# A script reads a Site with `size: 3`, creates a Deployment with 3 replicas, and exits. You then change the size to 5. What happens to the Deployment?
#   a) It is scaled to 5 replicas
#   b) It stays at 3 replicas
#   c) It is replaced by a larger one
# Write one letter.
once: "b"

# You apply an old CRD with `apiVersion: apiextensions.k8s.io/v1beta1` to a 1.36 cluster. What happens?
#   a) It is accepted with a warning
#   b) It is converted to version v1
#   c) It fails as an unknown version
# Write one letter.
from-2019: "c"

# Match each CRD field with what it controls.
#   1. names.kind
#   2. names.plural
#   3. names.shortNames
#   4. scope
#   a) abbreviations for kubectl commands
#   b) the type named in each manifest
#   c) whether objects belong to a namespace
#   d) the resource's path in API URLs
# List one letter for each numbered line, in that order, as in [z, x, y].
names: ["b","d","a","c"]
