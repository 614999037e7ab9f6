terms:
  - { term: Ingress, chinese: 入口规则 }
  - { term: backend, chinese: 后端 }
predictions:
  backends:
    ask: Which Service gets the request?
    options:
      service: Service
      page: shop.example/cart
      slash: shop.example/cart/
      card: shop.example/cart/pay/card
      cartoons: shop.example/cartoons
      capital: shop.example/Cart
      north: north.shop.example/cart
      deeper: a.north.shop.example/cart
      nobody: a.north.shop.example/
      home: home
      cart: cart
      cart-page: cart-page
      pay: pay
      partners: partners
      others: others
      none: none (404)
checks:
  longest:
    title: Several paths match
    proves: The longest matching path wins, and Exact beats Prefix when they are equally long.
  elements:
    title: Similar paths
    proves: A prefix matches whole path segments and is case-sensitive.
  hosts:
    title: Other hosts
    proves: The host is selected first, and a wildcard covers exactly one label.
messages:
  longest:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: List every rule of this host that matches. The longest path wins, and Exact breaks a tie. For an Exact rule, a trailing slash makes a different path.
  longest/first-rule:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: The order of the rules does not matter. Look for the longest path that matches.
  elements:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: Split both paths at the slashes and compare the segments, including their case.
  elements/text:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: A prefix matches whole segments, and `cartoons` is not `cart`. Look for another rule that matches.
  hosts:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: "Select the host first: an exact name, then a wildcard, then rules without a host. Compare paths only after that."
  hosts/path-first:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: The host is selected before the path. A wildcard matches this host, so the rule without a host is not considered.
  hosts/any-depth:
    expected: "{row} goes to {expected}"
    observed: you answered {answered}
    next: In an Ingress, `*` covers exactly one label, and this name has two in its place. Check the remaining rule.
hints:
  - First find the most specific host, then the longest of its paths that matches.
  - "`Exact /cart` does not match `/cart/`, but `Prefix /cart` does."
  - "From top to bottom: cart-page, cart, pay, home, home, partners, others, none."
simplified:
  - One Pod serves all six Services, each on its own port.
