steps:
  undisturbed: |-
    Your platform team has just introduced PriorityClasses, and tomorrow another team applies `pilot.yaml`. Make sure that it gets only the free room, because the four `recorder` Pods cannot be restarted this week.

    `kubectl get priorityclasses`
checks:
  undisturbed:
    title: Four recorders stay ready when the pilot arrives
    proves: A Pod that cannot be scheduled preempts only Pods with a lower priority than its own.
  pilot: { title: The pilot gets the free room }
  same: { title: "No recorder is restarted, and nothing of another team is changed" }
messages:
  undisturbed:
    expected: 4 ready recorders at all times
    happened: When the pilot arrived, fewer than four recorders stayed ready.
    next: Compare `.spec.priority` of the running recorders with that of their replacements in the test run. A disruption budget does not stop a preemption that has no other victim.
  pilot:
    expected: at least 2 ready Pods of the pilot
    happened: The pilot got fewer than two ready Pods.
    next: The cluster has room for two. Keep the pilot from taking more, without locking it out.
story:
  pilot: The other team applies pilot.yaml.
hints:
  - "`kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority` shows what the scheduler compares."
  - A Pod gets its priority when it is created. A new default class changes nothing for the Pods that already run.
  - Set `globalDefault` of `standard` to false until the recorders have a class. A default that never preempts works too.
