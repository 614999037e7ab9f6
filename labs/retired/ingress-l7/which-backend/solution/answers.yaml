backends:
  page: { service: cart-page }
  slash: { service: cart }
  card: { service: pay }
  cartoons: { service: home }
  capital: { service: home }
  north: { service: partners }
  deeper: { service: others }
  nobody: { service: none }
