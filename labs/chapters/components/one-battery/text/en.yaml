level:
  learned: "These three never call each other: each finds its work in the API server, even much later. Two are asleep and the shop sells, so how many does it need?"
simplified:
  - A restarted scheduler or controller manager works at once. A real one first waits about 15 seconds for its Lease.
  - No controller watches the nodes here. A real cluster gives up on a node whose kubelet is silent for 50 seconds.
checks:
  running:
    title: A Pod runs
    proves: Each component found its work when it started.
  served:
    title: Customers reach it, on one battery
    proves: A controller lists the ready Pods of a Service.
messages:
  running:
    expected: served customers
    observed: no Pod
    happened: "The Deployment asks for a Pod, but none exists yet."
    next: "Click a component with an empty battery slot."
  idle:
    expected: served customers
    observed: no Pod
    happened: "It wakes up and finds nothing to do, because no Pod exists yet."
    next: "Which component has to go first?"
  pending:
    expected: served customers
    observed: a Pending Pod
    happened: "A Pod exists, but is Pending because it has no node."
    next: "Pass the battery on."
  bound:
    expected: served customers
    observed: a Pending Pod
    happened: "The Pod has a node, but nothing has started its container."
    next: "Pass the battery on."
  served:
    expected: served customers
    observed: no endpoints
    happened: "The Pod runs, yet no customer finds it: it is not on the Service's list of ready Pods."
    next: "One component needs a second turn. Which one keeps objects up to date?"
  overload:
    expected: served customers
    observed: several components ran at once
    happened: "Two of the three components ran at the same time, so this run cannot show that each works alone."
    next: "Start over, and stop one before you start the next."
  by-hand:
    expected: a turn for each component
    observed: one never ran
    happened: "Requests are served, but one of the three components never ran, because you did its work."
    next: "Start over, and only start and stop components."
hints:
  - "Create, place, start. Then the controllers must add the ready Pod to the Service."
