title: A selector that matches no Pod
change: The selector of the Service `<<api>>` got the label `<<label.key>>=<<label.value>>`, before any Pod had it.
explanation: >-
  A Pod must have every label of a selector, so the Service lost all its endpoints. kube-proxy rejects connections to a Service without
  endpoints, and the front end returned 502. Remove the label from the selector, or add it to the Deployment's template.
diagnosis:
  - The API's Service refuses the front end's connections.
  - It has no endpoints, and its selector has two labels.
  - The Pods have only one of them.
wrong:
  label-the-pods: A change to running Pods is lost when they are replaced, because new ones come from the template.
