checks:
  https:
    title: Customers shop at https://tea.example
    proves: The Gateway holds the certificate and terminates TLS, so the shop's programs needed no change.
  plain-http:
    title: Plain HTTP only redirects to HTTPS
    proves: Each listener has its own route, and no Service offers a way around them.
  internal:
    title: Strangers cannot reach the internal paths
    proves: A route that lists what is public also keeps out the paths that a later release adds.
messages:
  https:
    expected: the shop's page at https://tea.example/, with the owner's certificate
    observed: "{found}; {cause}"
    happened: "Customers did not see the shop at `https://tea.example`: {found} ({cause})."
    next: You need a Gateway with an HTTPS listener, and an HTTPRoute from it to `web`. Read their conditions with `kubectl describe gateway,httproute`.
  https/orders:
    expected: an order at https://tea.example/orders is accepted
    happened: "Customers saw the page, but could not order: {found}."
    next: The form posts to `/orders`. Does a rule send that path to `web`?
  plain-http/service:
    expected: the Gateway is the only way in from outside
    observed: the Service {service} has the type {type}
    happened: Strangers can bypass the Gateway through the {type} Service `{service}`.
    next: It serves every path over plain HTTP, whatever your routes say. A route needs only a ClusterIP Service.
  plain-http/address:
    expected: the Gateway is the only way in from outside
    observed: the Service {service} has the external IP address {address}
    happened: Strangers can bypass the Gateway through the Service `{service}`, at `{address}`.
    next: At that address, it serves every path over plain HTTP, whatever your routes say. Remove `externalIPs`.
  plain-http:
    expected: "{url} redirects to the same path with HTTPS"
    happened: "A customer at `{url}` was not redirected to the same path with HTTPS: {found}."
    next: Give the HTTP listener a route that only redirects. A route without `sectionName` attaches to both listeners.
  internal:
    expected: only the page and /orders are public
    observed: "{url} responds with the status 200"
    happened: A stranger read `{url}`.
    next: The prefix `/` matches every path. Which type of match fits one path alone?
phrases:
  routing-refused: the {object} does not have the condition {type}, for the reason {reason}
  routing-counts: "Gateways in the namespace {namespace}: {gateways}. HTTPRoutes: {routes}"
hints:
  - You need one Gateway with two listeners, and a route for each listener. Then look at the type of the Service `web`.
  - "`sectionName` ties a route to one listener. A path match has the type `PathPrefix` or `Exact`, and a request that matches no rule gets a 404 from the proxy."
  - "On the HTTPS listener, send `{ type: Exact, value: / }` and `{ type: Exact, value: /orders }` to `web`. On the HTTP listener, use the filter `RequestRedirect` with `scheme: https`, and `statusCode: 308` to keep a POST intact. Remove `type: LoadBalancer` from the Service."
simplified:
  - The certificate is self-signed, and lasts ten years. In production, cert-manager would obtain and renew it.
  - All Gateways share one address here. Most controllers give each its own.
