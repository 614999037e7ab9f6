steps:
  halfway, neighbor: Every team installs `webhook.yaml`, with its namespace and Ingress class as `TEAM`, to reject Ingresses without a host. Edit it and press **Apply**, so that one team's broken controller cannot block the others tomorrow.
checks:
  halfway:
    title: A failed installation does not block `billing`
    proves: The API server calls a webhook only for the requests that its selectors and conditions match.
  neighbor: { title: One team's outage does not block the other }
  validated: { title: "An Ingress without a host is still rejected, also for a new team" }
messages:
  halfway:
    expected: the Ingress is created
    happened: After a new team's installation failed, `billing` could not create an Ingress.
    next: Why is the new team's webhook asked about another team's Ingress at all?
  neighbor:
    expected: the Ingress is created
    happened: While one team's controller was down, the other could not create an Ingress.
    next: The other team's controller is still asked about it. Apply changes only the objects that your file names.
  validated:
    expected: an Ingress without a host is still rejected
    observed: it is accepted
    happened: An Ingress without a host was accepted, and would catch every site's requests.
    next: Keep the validation for each team's own Ingresses, including a new team's.
  validated/open:
    expected: an Ingress without a host is rejected while the controllers are down
    observed: it is accepted
    happened: While the controllers were down, an Ingress without a host was accepted.
    next: A webhook that ignores failures lets everything through meanwhile. Let it fail, but only for its own team.
story:
  halfway: The installation for a new team registers its webhook, and fails before its controller exists.
hints:
  - "`kubectl explain validatingwebhookconfiguration.webhooks` lists the fields that decide when a webhook is called, and what a failed call means."
  - Every namespace has the label `kubernetes.io/metadata.name`, whose value is its name.
  - "Add a `namespaceSelector` that matches `kubernetes.io/metadata.name: TEAM`."
simplified:
  - Of each Ingress controller, only the admission webhook runs. Any `caBundle` that is not empty counts as the right one.
