steps:
  pages, dns: |-
    Tomorrow, `reviews` loses its Pods, and the shop's retries will flood CoreDNS. This time you are on the shop's team: change the Deployment `storefront` so that its pages and CoreDNS stay up.

    `kubectl logs deployment/storefront | head -3`
checks:
  pages:
    title: Every page is served while `reviews` is away
    proves: A spike is the product of retries, lookups and queries, so removing one factor is enough.
  dns: { title: Every CoreDNS Pod stays ready }
  same: { title: "The shop keeps its image, its replicas, the cluster's DNS and the names that it calls" }
  own: { title: Only the storefront is changed }
messages:
  pages:
    expected: no failed request
    happened: "While `reviews` was away, customers got errors: {found}."
    next: Retries multiply lookups, and each lookup makes several queries. Which setting in `kubectl logs deployment/storefront` could reduce them?
  dns:
    expected: all CoreDNS replicas ready throughout
    observed: "{found} were ready"
    happened: CoreDNS did not keep all its Pods ready.
    next: Retries make four times as many queries as today, and CoreDNS has no memory for those. How many of today's queries are needed at all?
  same:
    expected: at least two replicas of the same image, which look up `catalog.example.com` in DNS and call `reviews`
    observed: the storefront was changed in one of these points
    happened: "`storefront` no longer has two replicas of its image that look up `catalog.example.com` and call `reviews`."
    next: Undo that change, and make the shop send fewer queries for the same names.
  same/resolver:
    expected: a storefront that sends its queries to the cluster's DNS
    happened: The storefront no longer asks the cluster's DNS.
    next: Another resolver does not know the names of Services, such as `reviews`. Keep the cluster's DNS, and send it fewer queries.
  same/reviews:
    expected: the address of `reviews` in the storefront's environment
    observed: "`REVIEWS_SERVICE_HOST` is not set"
    happened: The storefront has lost the address in `REVIEWS_SERVICE_HOST`.
    next: Without it, the shop has no reviews even when they are back. Keep the service links.
story:
  reviews: The reviews service loses its Pods.
hints:
  - An idle CoreDNS uses 15Mi. The rest of what `kubectl top` shows grows with its queries.
  - "With `ndots:5`, `catalog.example.com` is first tried with each search domain, so one lookup takes eight queries. A final dot or a lower `ndots` leaves two, and a cache nearly none."
  - Run `kubectl set env deployment/storefront DNS_CACHE_SECONDS=30`.
simplified:
  - Each storefront Pod gets 400 requests a second, however many Pods there are. Every five seconds, one real lookup stands for all of them.
  - CoreDNS needs 12 KiB for each query per second. That figure is our choice.
