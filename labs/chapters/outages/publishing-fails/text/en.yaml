steps:
  billing, search: |-
    The teams `billing` and `search` cannot publish new sites, and both say that they changed nothing. Find what refuses their Ingresses, and get them publishing again.

    `kubectl create ingress invoices -n billing --class=billing --rule='invoices.example.com/*=invoices:80'`
checks:
  billing:
    title: The billing team can publish a site
    proves: A request must pass every webhook that matches it, whichever team installed that webhook.
  search: { title: The search team can publish a site }
  validated: { title: An Ingress without a host is still rejected }
  kept: { title: No team loses its namespace or a published site }
messages:
  publish:
    expected: the Ingress is created
    happened: At least one of the two teams still cannot create an Ingress.
    next: Try it, and read the error, which reports one failure at a time. Whose Service does it name?
  validated:
    expected: an Ingress without a host is still rejected
    observed: it is accepted
    happened: An Ingress without a host was accepted, and would catch every site's requests.
    next: Undo that command, and keep the validation for the teams whose controller works.
facts:
  webhooks: Each team has its own webhook, and one without a selector is called for every team's Ingress.
milestones:
  removed:
    gained: The broken webhook of `{name}` is out of the way.
hints:
  - The error has a URL, and the URL has a namespace. Is it the billing team's?
  - "`kubectl get validatingwebhookconfigurations` lists objects of the whole cluster. Without a selector, each of them is called for every team's Ingress."
  - The installations of `archive` and `maps` are both broken. Delete their two webhook configurations, or limit them to their own namespaces.
