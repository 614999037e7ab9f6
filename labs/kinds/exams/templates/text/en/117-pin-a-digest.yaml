title: Keep a reviewed image after its tag has moved
task: |
  The Pod of the Deployment `<<app>>` in the namespace `<<namespace>>` runs a reviewed image. Since it started, somebody has pushed another image under the same tag.

  1. Write the digest to which the tag points now to `/opt/answers/digest.txt`. This host has `docker`.
  2. Change the Deployment so that its Pods run the reviewed image on any node, wherever the tag points.

  Change no other object.
checks:
  found: digest.txt has the digest of the new image
  pinned: The Deployment names the reviewed image by its digest
explanation: |
  A tag can be moved, whereas a digest is computed from the content. A container's `imageID` in the Pod's status has the digest of what it runs.
