level:
  learned: "That is optimistic locking: after a conflict, read again and retry, as Kubernetes clients do with `resourceVersion`. The stock is now safe, as long as the building is."
checks:
  caught:
    title: etcd stops a double sale
    proves: A comparison turns a lost update into an error.
  served:
    title: Both customers get a teapot
    proves: After a conflict, a client reads again and redoes its change.
messages:
  caught:
    expected: a refused transaction
    observed: there was none
    happened: "Both sellers have their eye on the same teapot."
    next: "Click Sell."
  first:
    expected: a refused transaction
    observed: there was none
    happened: "Sold, and the revision in etcd has moved on."
    next: "Now sell in the other shop."
  no-race:
    expected: a refused transaction
    observed: there was none
    happened: "The sellers took turns, so etcd had nothing to stop."
    next: "Start over, and let both sell without reading again."
  served:
    expected: a safe second attempt
    observed: there was none
    happened: "That seller's revision is outdated, so etcd wrote nothing, which Kubernetes reports as 409 Conflict."
    next: "The customer is still waiting. What does the seller need to know?"
  fresh:
    expected: a safe second attempt
    observed: there was none
    happened: "The seller has caught up with the stock."
    next: "Click Sell."
  blind:
    expected: a safe second attempt
    observed: there was none
    happened: "The number was right, but a plain `put` could have erased another sale."
    next: "Read again, and click Sell."
  erased:
    expected: a stock that counts every sale
    observed: a sale is missing
    happened: "That write ignored the other sale, so the stock is wrong again."
    next: "Start over, and read again after the conflict."
hints:
  - "Sell in both shops. Where etcd refuses, click Read, and then Sell."
