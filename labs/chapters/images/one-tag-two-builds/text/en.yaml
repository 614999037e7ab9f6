steps:
  price, pinned: |-
    Tea costs 3 EUR, but a test build pushed under the same tag gives it away. Make all four replicas of `shop` run the original build, whatever anyone pushes later.

    `for pod in $(kubectl get pods -o name); do echo $pod; kubectl exec $pod -- curl -s localhost; done`
checks:
  price: { title: Every Pod runs the original build }
  pinned:
    title: No later push can change the image
    proves: A digest is computed from the content, so it cannot be moved to another build.
  replicas: { title: The Deployment still has four replicas }
messages:
  price/rollout:
    expected: a finished rollout
    happened: The rollout of `shop` did not finish.
    next: Run `kubectl get pods`, and read the events of one that is not ready.
  price:
    expected: "only Tea: 3 EUR"
    happened: Not every Pod charges 3 EUR.
    next: Compare a right and a wrong Pod's `Image ID` in `kubectl describe pod`. If no right Pod is left, undo or start over.
  pinned:
    expected: a reference that cannot move
    happened: Another push could still change what `shop` runs.
    next: Compare `Image` with `Image ID` in `kubectl describe pod`. Which of them can a push change?
  replicas:
    expected: 4 replicas
    happened: "`shop` no longer asks for four replicas."
    next: Undo that command. Removing Pods only hides the problem until the next ones start.
  price/image:
    expected: the right price in a new Pod from the same image
    happened: The running Pods charge 3 EUR, but a new Pod from their image did not.
    next: Which digest does the original build have?
  price/free:
    expected: 3 EUR from every Pod
    observed: 0 EUR from every Pod
    happened: Every Pod now runs the test build, and gives the tea away.
    next: Undo that command, and read the `imageID` of a Pod that charges 3 EUR.
hints:
  - Find a Pod with the right price, and read `Image` and `Image ID` in its description.
  - The tag now leads to the test build, so pulling it again makes things worse. The registry still has the original under its digest.
  - Copy the whole `Image ID` of a Pod that charges 3 EUR, and run `kubectl set image deployment/shop shop=IMAGE_ID`.
