terms:
  - { term: controller, chinese: 控制器 }
  - { term: control loop, chinese: 控制循环 }
  - { term: reconcile, chinese: 调谐 }
steps:
  after-return: Read `controller.ts`, which should keep as many Pods as the ConfigMap `herd` asks for.
  replaces, grows, shrinks: Pods get deleted, strays appear, and the number in the ConfigMap `herd` changes. Make `controller.ts` restore the right number of Pods within 20 seconds each time, and press **Apply**.
predictions:
  after-return:
    ask: The original script has created three Pods, and the counts match. One Pod is then deleted. What does the script do?
    options:
      repairs: It replaces the Pod immediately
      nothing: It does nothing
      late: It replaces the Pod at its next periodic check
checks:
  after-return:
    title: You predicted the original script's behavior
    proves: The script exits when the counts match, so it cannot notice later drift.
  replaces:
    title: A deleted Pod is replaced
    proves: The controller keeps reconciling after it first reaches the desired state.
  grows:
    title: A higher replica count is applied
    proves: Each round reads the desired state again.
  shrinks:
    title: An extra Pod is removed
    proves: Comparing states handles too many Pods as well as too few.
  no-busy-loop:
    title: The controller waits between rounds, and does not flood the API server
    proves: Waiting on a watch costs almost nothing while the state is unchanged.
messages:
  after-return/repairs:
    expected: it does nothing
    observed: you predicted an immediate repair
    next: When the counts match, `reconcile` returns and the script exits. Run it and see that the prompt comes back.
  after-return/late:
    expected: it does nothing
    observed: you predicted a periodic check
    next: The script calls `reconcile` once and exits, so there is no later check. Run it and see that the prompt comes back.
  replaces:
    expected: "{desired} Pods"
    observed: "{actual} Pods 20 s after one was deleted"
    happened: After a deletion, the Pod count was {actual} instead of {desired}.
    next: What wakes the script between rounds, and which Pods does it count?
  grows:
    expected: "{desired} Pods"
    observed: "{actual} Pods 20 s after the ConfigMap changed"
    happened: 20 s after the ConfigMap changed, the Pod count was {actual} instead of {desired}.
    next: When does your script read the ConfigMap again, and what does it do with the number?
  shrinks:
    expected: "{desired} Pods"
    observed: "{actual} Pods 20 s after an extra Pod appeared"
    happened: 20 s after an extra Pod appeared, the count was {actual} instead of {desired}.
    next: Which branch of `reconcile` should handle that, and does it run?
  replaces/ended:
    expected: a script that keeps running
    observed: it exited
    happened: The script had exited, so nothing corrected the number of Pods.
    next: Run `node controller.ts`. The prompt comes back, so what is left to notice a later change?
  no-busy-loop:
    expected: at most {most} messages in the whole cluster
    observed: "{messages}"
    happened: The cluster handled {messages} messages, where {most} are allowed.
    next: Follow your loop through a round in which nothing has changed. Where does it wait?
  too-slow:
    expected: every change is corrected within 20 seconds
    observed: after one change, the number of Pods did not reach {desired} in time
    happened: After one change, the Pod count did not reach {desired} within 20 s.
    next: Correct the whole difference in each round, upward or downward, and wait less than 20 seconds between rounds.
story:
  begins: node controller.ts
  deleted: One of the Pods is deleted.
  wished: The ConfigMap now asks for {wish} Pods.
  stray: An extra Pod with the label app=herd is created.
  CommandEnded: "{line} exits."
hints:
  - The function `reconcile` is correct. Look at how many times it is called.
  - Call `reconcile` in an endless loop. `api.watch(pods)` opens a watch, and `api.next(watch, millis)` waits for its next event or a timeout.
  - Replace the last line with `const changes = api.watch(pods); while (true) { reconcile(); api.next(changes, 10000); }`.
simplified:
  - This controller lists the Pods in every round. A real one reads from an informer's cache and uses a work queue.
