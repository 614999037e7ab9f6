terms:
  - { term: HTTPRoute, chinese: HTTP 路由 }
steps:
  split: A bookstore's new version runs behind the Service `canary`, on port 5678. Edit `route.yaml` and press **Apply**, so that it gets a quarter of the requests, and `stable` the rest.
  testers: 'Testers want the new version every time. Send requests with the header `X-Tester: yes` to `canary`, writing `"yes"` in quotes so that YAML reads a string.'
  checkout: Payments are too important to experiment on. Send `/checkout` and every path below it to `stable`, even for testers.
checks:
  split:
    title: A quarter of ordinary requests go to canary
    proves: A backend's share is its weight divided by the sum of the rule's weights.
  testers:
    title: Testers reach canary
    proves: Among rules with the same path, the one with a header match takes precedence.
  checkout:
    title: Checkout stays on stable during the release
    proves: A longer path takes precedence over a header match.
messages:
  split/everyone:
    expected: a quarter for `canary`
    observed: nothing for `stable`
    happened: The route now leads only to the untested `canary`.
    next: List both Services in one rule's `backendRefs`. Weights are proportions, so a quarter is 1 against 3.
  split/weights:
    expected: a rule that gives canary 25% of its requests
    happened: The route does not split requests so that `canary` gets a quarter.
    next: List both Services in one rule's `backendRefs`. Weights are proportions, so a quarter is 1 against 3.
  split:
    expected: ordinary requests at both versions
    happened: Some ordinary requests were not shared between the two versions.
    next: Read `kubectl describe httproute shop`. Does the weighted rule get every ordinary request, and use the right ports?
  testers:
    expected: "requests with X-Tester: yes at canary, on every path outside the checkout"
    happened: "A tester's request went astray: {found}."
    next: Add a rule that matches the header and has only `canary` as its backend.
  checkout/release:
    expected: the release to have begun, with 25% for canary
    happened: "`canary` does not get its quarter of the ordinary requests."
    next: Split the ordinary requests first. The exception for `/checkout` counts only then.
  checkout:
    expected: every checkout request at stable
    happened: "A checkout request went astray: {found}."
    next: Add a rule for the `PathPrefix` `/checkout`, without a header or method, that has only `stable` as its backend.
phrases:
  share: "{percent}% for canary"
  to-status: "{request} led to status {status}"
  to-weights: "{request} led to the rule with the weights"
  to-backend: "{request} led to {backend}"
hints:
  - You need three rules. Their order does not matter, because the most specific match wins.
  - One rule has no `matches` and two weighted backends. One matches a header. One matches a path prefix.
  - 'Give `stable` `weight: 3` and `canary` `weight: 1`. Add a rule with `matches: [{headers: [{name: X-Tester, value: "yes"}]}]` for `canary`, and one with `matches: [{path: {type: PathPrefix, value: /checkout}}]` for `stable`.'
