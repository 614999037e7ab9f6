level:
  learned: "That is optimistic locking: after a conflict, read again and retry, as Kubernetes controllers do. The stock is now safe, as long as the building is."
checks:
  caught:
    title: etcd refuses an outdated sale
    proves: A comparison turns a lost update into an error.
  served:
    title: Both customers get a teapot
    proves: After a conflict, a client reads again and redoes its change.
messages:
  caught:
    expected: a refused transaction
    observed: there was none
    happened: "A teapot was sold and returned, and each write raised the revision."
    next: "Compare each seller's revision with etcd's."
  first:
    expected: a refused transaction
    observed: there was none
    happened: "Sold, because that seller's revision was current."
    next: "Whose revision is outdated?"
  no-race:
    expected: a refused transaction
    observed: there was none
    happened: "Neither seller holds an outdated revision, so etcd has nothing to refuse."
    next: "Let one seller sell between the other's Read and Sell."
  served:
    expected: a safe second attempt
    observed: there was none
    happened: "That seller's revision is outdated, so etcd wrote nothing, which Kubernetes reports as 409 Conflict."
    next: "The customer is still waiting. What does the seller need to know?"
  fresh:
    expected: a safe second attempt
    observed: there was none
    happened: "The seller has read the stock again, along with its revision."
    next: "The customer is still waiting."
  other:
    expected: a sale in each shop
    observed: only one has sold
    happened: "One customer is happy, and the other is still waiting."
    next: "Is the other seller's revision still current?"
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
  invented:
    expected: a refused transaction of an outdated seller
    observed: a revision that the seller had not read
    happened: "etcd refused that transaction, but its seller's read was current: it compared another revision than the one it had read."
    next: "Ann calls `etcd-1` and has read revision 19. Bob calls `etcd-2` and has read 17."
hints:
  - "Bob holds the older revision, so let him sell. Then click Read and Sell in each shop in turn."
