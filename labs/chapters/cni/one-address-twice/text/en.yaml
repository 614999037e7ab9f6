level:
  learned: Those files are all that `host-local` knows, so one Pod now gets another's traffic. If plugins see only their own node, how does a ping find the other?
checks:
  duplicate:
    title: Two Pods have the same address
    proves: host-local treats an address without a file as free.
messages:
  duplicate:
    expected: two Pods with one address
    observed: all addresses differ
    happened: Each Pod has its own address, and each of those has a file.
    next: Add a Pod, and watch the files.
  last-address:
    expected: two Pods with one address
    observed: all addresses differ
    happened: The new Pod got the last address, and `host-local` wrote a file for it.
    next: What will the next Pod get?
  exhausted:
    expected: two Pods with one address
    observed: all addresses differ
    happened: The new Pod is stuck with `no IP addresses available`, because every address has a file.
    next: Can you make one look free?
  forgotten:
    expected: two Pods with one address
    observed: all addresses differ
    happened: The Pod keeps its address, but `host-local` now considers it free.
    next: Who could get it next?
  in-turn:
    expected: two Pods with one address
    observed: all addresses differ
    happened: "`host-local` hands out addresses in turn, and now only a forgotten one is left."
    next: What will the next Pod get?
hints:
  - Delete the file of a running Pod's address, and add two Pods.
simplified:
  - The older Pod always gets the packets. On a real node, either may.
