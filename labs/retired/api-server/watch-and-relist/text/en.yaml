terms:
  - { term: watch, chinese: 监听 }
  - { term: resourceVersion, chinese: 资源版本 }
  - { term: informer, chinese: 通知器 }
predictions:
  steps:
    ask: Put the steps of case 2 in order.
    options:
      list: The client lists the objects and gets a version
      watch: The client watches from that version
      cut: The connection drops
      changes: Objects change while the client is away
      forgotten: The API server loses its history of those changes
      expired: The client's next watch gets 410 Expired
      relist: The client lists the objects again
      compare: The client compares the list with its own copy
  while-known:
    ask: "Case 1: what does the client's new watch receive?"
    options:
      replayed: Every change since that version, in order
      only-new: Only the changes from now on
      expired: "An error: 410 Expired"
  old-version:
    ask: "Case 2: what does the client's new watch receive?"
    options:
      replayed: Every change since that version, in order
      only-new: Only the changes from now on
      expired: "An error: 410 Expired"
  relisted:
    ask: If the client lists again, how many ConfigMaps does it get, not counting kube-root-ca.crt?
  deleted:
    ask: "Case 2: how does the client learn that red was deleted?"
    options:
      event: A DELETED event arrives after the new list
      compare: red is in its own copy but not in the new list
      never: It has no way to find out
checks:
  steps:
    title: You ordered the steps
    proves: A client lists, watches, and lists again if its version has expired.
  while-known:
    title: Your prediction for case 1
    proves: A watch from a recent version replays the missed changes.
  old-version:
    title: Your prediction for case 2
    proves: The API server reports a gap that it cannot fill.
  relisted:
    title: You predicted the size of the new list
    proves: A list shows the current state, without any history.
  deleted:
    title: You predicted what the client learns about red
    proves: Comparing two states reveals changes whose events were missed.
messages:
  steps:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: A watch starts from a version. Work out where the client gets one, both at first and after the error.
  steps/watch-first:
    expected: list, then watch
    observed: the watch comes first
    next: The list provides the current state and a version. The watch then delivers every change after that version.
  while-known/only-new:
    expected: every change since that version
    observed: you predicted only new changes
    next: The API server keeps a history of recent changes, and a watch from a recent version begins by replaying them.
  while-known/expired:
    expected: every change since that version
    observed: you predicted 410
    next: 410 is returned only when the version is older than the API server's history. After a moment, it is still covered.
  old-version/replayed:
    expected: 410 Expired
    observed: you predicted every change
    next: The API server's history starts afresh after a restart, so it cannot replay changes from the client's version.
  old-version/only-new:
    expected: 410 Expired
    observed: you predicted only new changes
    next: Skipping changes silently would leave the client with a wrong copy. The API server reports the gap as an error instead.
  relisted:
    expected: "{expected}"
    observed: you answered {answered}
    next: Start with red and blue, apply the two changes, and count what exists now.
  relisted/deleted-too:
    expected: "{expected}"
    observed: you answered {answered}
    next: A list contains only objects that exist now. The deleted ConfigMap does not appear in it.
  deleted/event:
    expected: by comparing the list with its copy
    observed: you predicted an event
    next: The new watch starts at the new list's version, which is after the deletion, so that event is not sent.
  deleted/never:
    expected: by comparing the list with its copy
    observed: you predicted that it cannot find out
    next: The client still has its old copy. Anything in that copy that is missing from the new list has been deleted.
story:
  changes: red is deleted, and green is created.
  restart: The API server restarts.
hints:
  - In each case, ask whether the API server still has the changes since the client's version.
  - A recent version is replayed, and a version that is too old gets 410. The client then lists again and compares the result with its copy.
  - The order is list, watch, disconnect, changes, history lost, 410, list, compare. Case 1 replays the changes, and the new list contains blue and green.
simplified:
  - Here the history is lost through a restart. In a real cluster it also expires with time, typically within a few minutes.
