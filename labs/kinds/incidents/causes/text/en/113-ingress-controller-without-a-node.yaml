title: Another team's ingress controller has no node
change: The network team moved the ingress controller to the node pool `edge`, whose nodes have not joined yet.
explanation: >-
  The strategy `Recreate` stopped the old Pod first, and the new one fits no node, so no request reached the application, which was healthy.
  The controller's owners are in the middle of a change that you cannot see. A report with the object and the impact is the fastest safe way to a repair.
diagnosis:
  - From inside its Pod, the front end serves a complete response.
  - The ingress controller in front of it is not running.
  - It asks for a label that no node has.
wrong:
  roll-it-back: Another team runs that Deployment, and your rollback may collide with the rest of its change. Put it back, or start again, and tell them what you have found.
