title: Move a Gateway's site to HTTPS
task: |
  In the namespace `<<namespace>>`, the Gateway `<<app>>` serves `<<site>>` over HTTP. The Secret `<<app>>-tls` has a certificate for that host, and `/opt/tls/site.crt` is a copy for testing.

  1. Make the Gateway serve the site over HTTPS on port 443, with that certificate.
  2. Redirect the site's HTTP requests to the same path over HTTPS, with the status <<status>>.
checks:
  secured: The site responds over HTTPS
  redirected: HTTP requests are redirected with <<status>>
explanation: |
  The certificate belongs to the listener. `sectionName` attaches a route to one listener, so the site's route goes on the HTTPS listener and a route with a `RequestRedirect` filter on the other.
