checks:
  price: { title: Every Pod runs the original build }
  pinned:
    title: No later push can change the image
    proves: A digest is computed from the content, so it cannot be moved to another build.
  replicas: { title: The Deployment still has four replicas }
messages:
  price/rollout:
    expected: a finished rollout
    next: Run `kubectl get pods`, and read the events of one that is not ready.
  price:
    expected: "only Tea: 3 EUR"
    next: Compare `Image ID` in `kubectl describe pod` for a right and a wrong Pod. If no right Pod is left, start over.
  pinned:
    expected: a reference that cannot move
    next: Compare `Image` with `Image ID` in `kubectl describe pod`. Which of them can a push change?
  replicas:
    expected: 4 replicas
    next: See `kubectl get deployment shop`. Removing Pods only hides the problem until the next ones start.
  price/image:
    expected: the right price in a new Pod from the same image
    next: The running Pods show the right price, but the Deployment's image does not guarantee it. Which digest does the original build have?
hints:
  - Find a Pod with the right price, and read `Image` and `Image ID` in its description.
  - The tag now leads to the test build, so pulling it again makes things worse. The registry still has the original under its digest.
  - Copy the whole `Image ID` of a Pod that charges 3 EUR, and run `kubectl set image deployment/shop shop=IMAGE_ID`.
