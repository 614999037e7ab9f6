level:
  learned: "Every site must hold fewer than half of the members, which is why control planes span three zones. One job is left, and that cluster is haunted."
checks:
  sites:
    title: Any one site may fail
    proves: No site holds half of the members or more.
  blackout:
    title: A teapot is sold during a blackout
    proves: The other sites still have a quorum.
messages:
  dark:
    expected: a quorum during the blackout
    observed: there is none
    happened: "The quorum went out with the lights, so nobody can write, or even change the members."
    next: Click a dark site to restore its power.
  lucky:
    expected: a write without {site}
    observed: it timed out
    happened: "etcd survives this blackout, but would not survive one in `{site}`."
    next: Click the dark site to restore its power, and move a member out of `{site}`.
  blackout:
    expected: a site without power
    observed: every site has power
    happened: "On paper, any site may now fail."
    next: Prove it. Click the power switch of `east`.
  sites:
    expected: a write without {site}
    observed: it timed out
    happened: In a test without `{site}`, {left} of {total} members were left, and the write timed out.
    next: Move a member out of the fullest site.
  too-early:
    expected: a change of the members
    observed: etcd refused it
    happened: "Too early: etcd reports `unhealthy cluster` until its members have been connected for five seconds."
    next: Give them a moment, and try again.
  crowded:
    expected: a write without {site}
    observed: it timed out
    happened: In a test without `{site}`, {left} of {total} members were left, which is not more than half, so the write timed out.
    next: Move a member out of `{site}`, or start over if `north` is full.
  stopped:
    expected: a write without {site}
    observed: it timed out
    happened: "`{name}` is not running but still counts, so without `{site}` only {left} of {total} were left."
    next: Run `ssh {name} systemctl start etcd`, or remove it from the list.
  write:
    expected: a confirmed write
    observed: there was none
    happened: The lights are out, and a customer is waiting.
    next: Click Sell while the shop is open. After a timeout, try again.
hints:
  - Click `etcd-3`, then the power switch of `east`, and then Sell when the shop reopens.
