terms:
  - { term: Gateway API, chinese: 网关接口 }
  - { term: TLS termination, chinese: 终止 TLS }
steps:
  ingress: "Publish a shop at `shop.example`: `/api` and everything below it goes to the Service `api`, and the rest to `shop`, both on port 80. Finish `ingress.yaml` for the class `workbook`, and press **Apply**."
  ingress-certificate: |-
    The routing works, but browsers warn about the certificate. Serve the shop's own, from the Secret `shop-tls`.

    `curl --cacert ca.crt --resolve shop.example:443:203.0.113.10 https://shop.example/api`
  gateway, gateway-certificate: Your company is moving to Gateway API. Write the same HTTPS site in `gateway.yaml`, so that it keeps working when the Ingress is deleted.
checks:
  ingress:
    title: The Ingress routes correctly
    proves: An Ingress needs a class, a host and a path for each backend.
  ingress-certificate:
    title: The Ingress presents the certificate
    proves: "`spec.tls` connects a host name to the Secret that holds its certificate."
  gateway:
    title: The Gateway and HTTPRoute route correctly
    proves: The Gateway's listener opens the port, and the attached route selects the backend.
  gateway-certificate:
    title: The Gateway presents the certificate
    proves: In Gateway API, the certificate belongs to the listener.
messages:
  ingress:
    expected: "{url}: {wanted}"
    happened: "Through the Ingress, `{url}` got the wrong response: {found}."
    next: Check `host`, `path` and `pathType` with `kubectl describe ingress shop`.
  no-class:
    expected: "{url}: {wanted}"
    happened: The Ingress did not route `{url}`.
    next: "`kubectl get ingress` shows no address, so no controller has accepted it. Compare its CLASS column with `kubectl get ingressclass`."
  ingress-certificate:
    expected: a certificate for shop.example
    observed: an untrusted certificate
    happened: The Ingress presents a certificate that clients do not trust.
    next: Run `kubectl describe ingress shop`. Does it list a Secret that terminates TLS for this host?
  gateway:
    expected: "{url}: {wanted}"
    happened: "Without the Ingress, `{url}` went astray: {found}."
    next: Run `kubectl describe httproute shop`. Has a Gateway accepted the route, and do its host and paths cover this request? Then check the ports in `kubectl describe gateway front`.
  gateway-certificate:
    expected: a certificate for shop.example
    observed: no certificate, or an untrusted one
    happened: The Gateway presents no trusted certificate for `shop.example`.
    next: Read the listeners and their conditions in `kubectl describe gateway front`. Which of them serves port 443, and with which Secret?
phrases:
  error: an error ({status})
hints:
  - An Ingress holds everything in one object. In Gateway API, the Gateway has the port and certificate, and the HTTPRoute has the host and paths.
  - Add `ingressClassName`, `tls`, `host` and a second path to the Ingress. Give the Gateway an HTTPS listener on port 443. Add `parentRefs`, `hostnames` and a second rule to the route.
  - "The route needs `parentRefs: [{ name: front }]`, `hostnames: [shop.example]`, and a rule for `api` with `matches: [{ path: { type: PathPrefix, value: /api } }]`."
simplified:
  - One Pod serves both Services.
  - The controller gives all Gateways the same address.
