title: A Service with the wrong target port
change: A change that was meant for another Service set the `targetPort` of `<<api>>` to <<port>>.
explanation: >-
  kube-proxy began to send connections for the Service to port <<port>> of the API's Pods, which listen on <<apiPort>>. The NetworkPolicy
  allows only that port, so the packets were dropped instead of refused, and the front end waited until its timeout. The Pods stayed
  ready, because probes do not go through the Service. A named `targetPort` follows the container's port.
diagnosis:
  - The front end cannot connect to the API's Service.
  - The Service has endpoints, on port <<port>>.
  - The API listens on port <<apiPort>>.
wrong:
  container-port: "`containerPort` only documents a port. It does not change the port on which the process listens."
