steps:
  bound, data: |-
    A script deleted the claims `orders` and `orders-test`, but their volumes were retained. Bring the claim `orders` back from `claim.yaml`, so that the application finds its old data.

    `kubectl get pv`
checks:
  bound:
    title: The claim orders is bound to its old volume
    proves: A released volume can be bound again once its `claimRef` no longer refers to the deleted claim.
  data: { title: The application reads its old orders }
  other: { title: The volume of orders-test still exists }
messages:
  bound/phase:
    expected: a bound claim orders
    happened: No claim named `orders` is bound to a volume.
    next: Read the `STATUS` and `CLAIM` columns of `kubectl get pv`. Is the old volume free for a new claim?
  bound:
    expected: the volume that held the orders
    happened: The claim is bound to a volume that never held the real orders.
    next: A binding cannot be changed. Undo that command, or start over, and read `kubectl get pv`.
  data:
    expected: the real orders
    happened: The application cannot read its old orders.
    next: Check that the Pod runs, and which volume `kubectl get pvc` shows for its claim.
  other:
    expected: both old volumes
    observed: one was deleted
    happened: The volume of `orders-test` is gone.
    next: Undo that command, or start over, because someone may still need that data.
milestones:
  available:
    gained: The volume `disk-c07` can be claimed again.
facts:
  former: A `Released` volume still names the claim that it belonged to.
hints:
  - "`kubectl get pv` shows two volumes. Which claim did each belong to, and what is their status?"
  - A `Released` volume still refers to the deleted claim, so nothing can bind to it. Remove that reference, and let the new claim name the volume.
  - 'Run `kubectl patch pv disk-c07 -p ''{"spec":{"claimRef":{"uid":null}}}''`. Add `volumeName: disk-c07` to the claim''s `spec`, and apply it.'
