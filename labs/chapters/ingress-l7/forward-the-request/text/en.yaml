terms:
  - { term: reverse proxy, chinese: 反向代理 }
steps:
  paths: |-
    `api` expects `/users`, but nginx sends it `/api/users`. Edit `proxy.yaml` and press **Apply**, so that paths under `/api/` lose that prefix, and all others reach `web` unchanged.

    `curl -H 'Host: shop.example' http://worker-1:30080/api/users`
  headers: |-
    The backends cannot tell who is calling, or for which site. Pass both of them the host name that the client asked for, and its real address in `X-Forwarded-For`, even if it forges that header.

    `curl -H 'Host: shop.example' -H 'X-Forwarded-For: 10.0.0.1' http://worker-1:30080/api/users`
checks:
  paths:
    title: Each backend gets the path that it expects
    proves: A path in proxy_pass replaces the part of the request that the location matched.
  headers:
    title: Both backends learn the host and the real client
    proves: A proxy makes a new request, which carries only what it is told to pass on.
messages:
  paths/starts:
    expected: the proxy to run
    happened: nginx did not start.
    next: It refuses its configuration. `kubectl logs deployment/proxy` names the line and the reason.
  paths/simulated:
    expected: only directives that the simulation follows
    happened: "This directive is not simulated: {found}."
    next: Its effect cannot be graded, so use `location`, `proxy_pass` and `proxy_set_header`.
  paths/backend:
    expected: paths under /api/ at api, and all others at web
    happened: "A request missed its backend: {found}."
    next: Request that path, and find the `location` that matches it. Compare them character by character.
  paths:
    expected: the prefix to be removed for api alone
    happened: "The wrong path arrived: {found}."
    next: How does the end of a `proxy_pass` line affect the path?
  headers/host:
    expected: the client's host name at both backends
    happened: "The wrong host name arrived: {found}."
    next: Which `proxy_set_header` lines apply in that backend's location?
  headers:
    expected: only the connecting client's address
    happened: "The wrong `X-Forwarded-For` arrived: {found}."
    next: "Send `-H 'X-Forwarded-For: 10.0.0.1'` to both locations, and read what arrives. Where does each address come from?"
  headers/version:
    expected: "api to get X-Api-Version: 2"
    happened: "`api` no longer gets `X-Api-Version: 2`."
    next: Request `/api/users` and read the headers in the response. Which `proxy_set_header` lines apply in that location?
phrases:
  other-value: "{field}={value} at {backend} instead of {wanted}"
hints:
  - "The response shows what arrived. Try both locations, and try `-H 'X-Forwarded-For: 10.0.0.1'` to act as a dishonest client."
  - One character in a `proxy_pass` removes the prefix. The two headers need `proxy_set_header` lines that apply in both locations.
  - Use `proxy_pass http://api/;`. Put `proxy_set_header Host $host;` and `proxy_set_header X-Forwarded-For $remote_addr;` in each location.
