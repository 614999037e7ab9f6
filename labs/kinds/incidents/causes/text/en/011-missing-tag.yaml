title: An image tag that does not exist
change: A new release script deployed the name of the Git tag, `<<prefix>>-<<nextVersion>>`, as the image's tag.
explanation: >-
  The API server does not check that an image exists, so the mistake showed only when a kubelet tried to pull it. The new Pod never
  became ready, and the Deployment kept the old ones. The images are tagged with the plain version, so deploy `<<nextVersion>>` or roll back.
diagnosis:
  - The new Pod cannot get its image.
  - The registry responds, but it has no such tag.
wrong:
  never-pull: "`imagePullPolicy: Never` works only if the node already has exactly that image."
