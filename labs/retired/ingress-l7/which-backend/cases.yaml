right:
  rows-reversed:
    says: the rows from the last to the first
    answers:
      backends:
        nobody: { service: none }
        deeper: { service: others }
        north: { service: partners }
        capital: { service: home }
        cartoons: { service: home }
        card: { service: pay }
        slash: { service: cart }
        page: { service: cart-page }
  with-spaces: { says: spaces in place of hyphens, answers: { backends/page/service: cart page } }
  in-capitals:
    says: in capital letters
    answers:
      backends:
        page: { service: CART-PAGE }
        slash: { service: CART }
        card: { service: PAY }
        cartoons: { service: HOME }
        capital: { service: HOME }
        north: { service: PARTNERS }
        deeper: { service: OTHERS }
        nobody: { service: NONE }

wrong:
  first-rule:
    says: the first rule that fits
    answers: { backends/card/service: home }
    fails: longest
    message: longest/first-rule
  prefix-first:
    says: the prefix before the exact path
    answers: { backends/page/service: cart }
    fails: longest
  exact-with-slash:
    says: the exact path with a slash behind it
    answers: { backends/slash/service: cart-page }
    fails: longest
  as-text:
    says: everything that begins with /cart
    answers: { backends/cartoons/service: cart }
    fails: elements
    message: elements/text
  capitals:
    says: capital letters do not matter
    answers: { backends/capital/service: cart }
    fails: elements
  path-first:
    says: the path before the host
    answers: { backends/north/service: others }
    fails: hosts
    message: hosts/path-first
  any-depth:
    says: a star for any number of labels
    answers: { backends/deeper/service: partners }
    fails: hosts
    message: hosts/any-depth
  next-host: { says: falls back to another host, answers: { backends/nobody/service: home }, fails: hosts }
evidence:
  backends:
    source:
      [
        "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/concepts/services-networking/ingress.md",
        "kubectl explain ingress.spec.rules.host",
      ]
