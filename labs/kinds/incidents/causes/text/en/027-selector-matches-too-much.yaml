title: A selector that matches another Deployment's Pods
change: The API's Deployment was copied as `<<api>>-<<track>>`, with another database name, and the copy kept the label `app=<<api>>`.
explanation: >-
  A Service selects Pods by their labels, whichever Deployment owns them. The copies passed their probes and received half of the
  customers' requests, which they could not serve. Stop the copy, or give the real Pods a label of their own and add it to the selector.
diagnosis:
  - The errors come only from Pods of another Deployment.
  - Those Pods have the label that the Service selects.
wrong:
  session-affinity: Session affinity keeps each client on one Pod. A client that gets a failing Pod then fails every time.
