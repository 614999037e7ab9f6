terms:
  - { term: ReplicaSet, chinese: 副本集 }
  - { term: selector, chinese: 选择器 }
  - { term: label, chinese: 标签 }
steps:
  running: "`web-2`, one of three replicas, returns wrong responses. Its ReplicaSet and its Service both select the label `app=web`."
  aside: |-
    You want to inspect `web-2` while it still runs. Take it away from its users and its ReplicaSet.

    `kubectl get pods --show-labels`
  leaves: The ReplicaSet has created a replacement, so it has three Pods again.
  back: |-
    The fault was in another service. Return `web-2` to its ReplicaSet, and see which Pod has to go.

    `kubectl get pods --show-labels`
  traffic: Think back to when `web-2` ran without its label.
predictions:
  running:
    ask: You remove the label from `web-2`. How many Pods are running in the namespace a minute later?
  traffic:
    ask: Does the Service still send new connections to `web-2`?
  leaves:
    ask: You then restore the label. Which Pod does the controller delete?
    options:
      returned: "`web-2`, because it rejoined last"
      newest: The Pod that was created to replace it
      none: None, so four Pods keep running
checks:
  running:
    title: You predicted the number of Pods
    proves: The controller releases the Pod without deleting it, and creates a replacement.
  traffic:
    title: You predicted the effect on traffic
    proves: The Service selects Pods by the same label.
  leaves:
    title: You predicted the effect of restoring the label
    proves: Among otherwise equal Pods, the controller deletes the one that has been ready for the shortest time.
  aside:
    title: You took web-2 out of the ReplicaSet
    proves: Without the label, the Pod has no owner and keeps running.
  back:
    title: The ReplicaSet has three Pods, including web-2
    proves: The controller adopts a matching Pod that has no owner.
  alive:
    title: web-2 is never deleted or restarted
    proves: The process and its memory stayed available for debugging.
messages:
  running:
    expected: "{expected}"
    observed: you answered {answered}
    next: Two of the original Pods still match, and the controller replaces the missing one. Then consider whether web-2 still runs.
  running/deleted:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller releases web-2 without deleting it, and also creates a replacement. Remove the label and count the Pods.
  traffic/yes:
    expected: "{expected}"
    observed: you answered {answered}
    next: The Service selects app=web, and web-2 no longer has that label.
  leaves/returned:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller does not consider when a Pod joined. It prefers to keep the Pods that have been ready the longest.
  leaves/none:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller counts every matching Pod. Four match and three are desired, so it deletes one.
  aside:
    expected: web-2 is released by the ReplicaSet
    observed: it was not released
    happened: "`web-2` still belongs to its ReplicaSet."
    next: Run `kubectl get pods --show-labels`. A trailing minus sign in `kubectl label` removes a label.
  back:
    expected: three Pods with app=web, including web-2
    observed: "{found}"
    happened: "`web-2` is not one of the ReplicaSet's three Pods."
    next: Run `kubectl get pods --show-labels`. Does web-2 match the selector again?
  alive:
    expected: web-2 keeps running throughout
    observed: it was deleted or restarted
    happened: "`web-2` was deleted or restarted."
    next: That destroys the state that you wanted to inspect. Start over and change only the Pod's label.
story:
  ObjectReleased: The ReplicaSet releases {name}.
  ObjectAdopted: The ReplicaSet adopts {name}.
hints:
  - The ReplicaSet and the Service find their Pods by label, not by name.
  - "`kubectl label pod NAME KEY-` removes a label, and `kubectl label pod NAME KEY=VALUE` adds one."
  - Run `kubectl label pod web-2 app-`, then `kubectl label pod web-2 app=web`. In between, four Pods run and web-2 gets no traffic. The replacement is then deleted.
