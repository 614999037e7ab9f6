level:
  learned: "Three members survived what five could not, because no site holds half of them. One job is left, and that cluster is haunted."
checks:
  sites:
    title: Any one site may fail
    proves: No site holds half of the members or more.
  blackout:
    title: A teapot is sold while `east` has no power
    proves: The other sites still have a quorum.
messages:
  dark:
    expected: a quorum during the blackout
    observed: there is none
    happened: "The shop is closed, because `{site}` holds {held} of the {total} members and a write needs more than half."
    next: Restore the power, because even removing a member needs a quorum.
  lucky:
    expected: a write without {site}
    observed: it timed out
    happened: "etcd survives this blackout, but would not survive one in `{site}`."
    next: Click the dark site to restore its power.
  blackout:
    expected: a sale while east has no power
    observed: every site has power
    happened: "On paper, any site may now fail."
    next: Prove it. Click the power switch of `east`.
  sites:
    expected: a write without {site}
    observed: it timed out
    happened: "`{site}` holds {held} of the {total} members, so the quorum depends on it."
    next: Which members could go, so that the other sites have a majority?
  too-early:
    expected: a change of the members
    observed: etcd refused it
    happened: "Too early: etcd reports `unhealthy cluster` until its members have been connected for five seconds."
    next: Give them a moment, and try again.
  half:
    expected: a write without {site}
    observed: it timed out
    happened: "`{site}` now holds exactly half of the members."
    next: Would the other half be a quorum?
  emptied:
    expected: a member in every site
    observed: "{site} has none"
    happened: "`{site}` is empty, and of two sites, one always holds at least half of the members."
    next: Undo that, or start over.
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
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "etcd confirmed the write, but a stock that goes from `{before}` to `{value}` is not a sale."
    next: A sale writes one less than the stock.
  elsewhere:
    expected: a blackout in east
    observed: one in {site}
    happened: "`{site}` has no power, but the storm threatens `east`, whose loss is still untested."
    next: "Restore the power of `{site}`, and cut that of `east`."
hints:
  - Leave one member in each site. Then click the power switch of `east`, and Sell when the shop reopens.
simplified:
  - "`systemctl kill` stands for the power cut, because this etcd unit has `Restart=no`. The unit that etcd publishes would restart a killed member after 10 seconds."
