level:
  learned: "That is a lost update: both writes got an OK, and the second erased the first. Kubernetes controllers race like this all day, so what stops them?"
checks:
  twice:
    title: Two customers pay for one teapot
    proves: A plain write overwrites whatever has changed since the read.
messages:
  twice:
    expected: a lost update
    observed: there was none
    happened: "Neither seller knows the stock yet."
    next: "Click Read in either shop."
  one:
    expected: a lost update
    observed: there was none
    happened: "One seller has read the stock, and will trust that number from now on."
    next: "Choose who moves next."
  both:
    expected: a lost update
    observed: there was none
    happened: "Both sellers have their eye on the same teapot."
    next: "Click Sell."
  outdated:
    expected: a lost update
    observed: there was none
    happened: "One teapot is gone, but the other seller has not noticed."
    next: "Compare the two shelves."
  honest:
    expected: a lost update
    observed: there was none
    happened: "An honest sale: nothing changed between its read and its write."
    next: "Let the other seller get in between."
  sold-out:
    expected: a lost update
    observed: there was none
    happened: "Sold out, and every sale was counted."
    next: "Start over, and let both read before either sells."
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "etcd confirmed the write, but a stock that goes from `{before}` to `{value}` is not a sale."
    next: A sale writes one less than the stock.
  unread:
    expected: a lost update
    observed: a write without a read
    happened: "The same stock was written twice, but only one seller had read it, so no two sales overlapped."
    next: "Each seller must read before it writes."
hints:
  - "Let both read before either sells."
