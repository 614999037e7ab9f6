title: A debugging Pod with the API's label
change: The Pod `<<pod>>` was started with the label `app=<<api>>`, because the database's NetworkPolicy admits only that label.
explanation: >-
  The API's Service selects the same label. A Pod without a readiness probe is ready as soon as it runs, so it became a third endpoint,
  and refused a third of the connections. The API's own Pods logged nothing, because those requests never reached them. To test from
  a Pod's network identity, use `kubectl debug` on that Pod instead.
diagnosis:
  - The front end's connections to the API are sometimes refused.
  - One endpoint of the Service is not a Pod of the Deployment.
wrong:
  more-replicas: More replicas make the failures rarer, but whatever receives those requests is still there.
