title: More orders than the workers can handle
change: A newsletter went out, and orders began to arrive almost three times as often. In the same minute, release <<nextVersion>> of the workers was rolled out.
explanation: >-
  The release was harmless. A queue grows when work leaves more slowly or arrives faster, and its length does not say which. The graph of
  orders and receipts does: the orders rose from 6 a minute to 17, while the receipts rose to 11 and stayed there. A worker sends just
  under 4 a minute, so five keep up, and more clear the backlog sooner.
diagnosis:
  - Receipts are waiting in the queue.
  - Each worker sends almost four receipts a minute, which is its full speed, so the release has not slowed them down.
  - The orders per minute, over the last five minutes. They have almost tripled.
wrong:
  roll-back: A change that comes just before a symptom need not be its cause. On the dashboard, check whether the workers sent fewer receipts after the release than before it.
  one-more: Work out how many workers it takes. Divide the rate at which orders arrive by the rate at which one worker sends receipts. The dashboard has both.
