level:
  comments:
    callers: Ann calls etcd-1, and Bob calls etcd-2
  cue: Click Read. Then click Write, and type the new value.
  learned: "**Lost update.** If two clients read a value and both write it back changed, etcd confirms both writes, and the second erases the first. Could etcd tell that the second was stale?"
terms:
  - { term: lost update, chinese: 更新丢失 }
checks:
  twice:
    title: Two confirmed writes lower the stock by only one
    proves: A plain write overwrites whatever has changed since the read.
messages:
  twice:
    expected: a lost update
    observed: there was none
    happened: Neither client knows the stock yet.
    next: Ann reads from `etcd-1`, and Bob from `etcd-2`.
  one:
    expected: a lost update
    observed: there was none
    happened: One client has read the stock, and will compute its write from that copy.
    next: Who should move next?
  both:
    expected: a lost update
    observed: there was none
    happened: Both clients hold the same value, and neither knows of the other.
    next: What does each of them write?
  outdated:
    expected: a lost update
    observed: there was none
    happened: etcd confirmed that write, so the other client's copy is now stale.
    next: What does that client write, if it does not read again?
  honest:
    expected: a lost update
    observed: there was none
    happened: That update was safe, because nothing changed between its read and its write.
    next: What could happen in that gap?
  sold-out:
    expected: a lost update
    observed: there was none
    happened: The stock is 0, and no update was lost.
    next: Start over, and try another order.
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "That client had read `{before}`, but wrote `{value}`."
    next: Each client writes one less than it has read.
  unread:
    expected: a lost update
    observed: a write without a read
    happened: That client wrote without a new read, so no two updates overlapped.
    next: Each client must read before it writes.
  differ:
    expected: a lost update
    observed: there was none
    happened: That client has read the current value, while the other one's copy is stale.
    next: What does the other one write, if it does not read again?
  other-key:
    expected: a lost update
    observed: there was none
    happened: That command neither read nor stored a value of `teapots`.
    next: Check its verb and its key.
  reread:
    expected: a lost update
    observed: there was none
    happened: That client read again, so its copy is no longer stale.
    next: Let the other one read and write first.
  earlier:
    expected: a lost update
    observed: there was none
    happened: That write subtracted one, but the one before it did not.
    next: Start over. Each client writes one less than it has read.
hints:
  - Let both read 5 before either writes. Then let each write 4.
simplified:
  - In Kubernetes, the racing clients are controllers and users that update one object.
