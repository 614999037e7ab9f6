title: A false alarm about another team's Deployment
change: Another team created the Deployment `<<other>>` in its namespace `<<otherNs>>`, with an image that does not exist.
explanation: >-
  The rule `ReplicasUnavailable` selects no namespace, so any Deployment in the cluster could page you, and your own were all complete.
  An alert's labels say what it is about. This one needed a report that names the Deployment or the rule, and no repair.
diagnosis:
  - The application has all its replicas.
  - The alert is about a Deployment in another namespace.
  - The rule looks at every namespace.
wrong:
  delete-it: That ends the alert, but it destroys the work of another team, and your application gains nothing.
