title: Serve a site over HTTPS
task: |
  The Ingress `<<app>>` in the namespace `<<namespace>>` serves `<<app>>.example`, which must keep working. The controller listens on `203.0.113.10`.

  1. Store `/opt/tls/site.crt` and `/opt/tls/site.key` in a TLS Secret named `<<secret>>` that the Ingress can use.
  2. Make the Ingress also send all requests for `<<site>>` to the same backend.
  3. Serve that new host over HTTPS with the certificate.
checks:
  secret: The TLS Secret has the certificate
  host: The new host reaches the backend
  secured: It is served with the certificate
  old: The old host still works
explanation: |
  `spec.tls` chooses the certificate for a host, and `spec.rules` still does the routing, so the host appears in both. The Secret must be in the namespace of the Ingress.
