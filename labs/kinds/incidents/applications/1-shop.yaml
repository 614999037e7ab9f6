version: 1
roles: [ingress, cache]
variables:
  ns: [shop, store, webshop, retail]
  team: [commerce, checkout]
  web: [storefront, shop-web, frontend]
  api: [orders, orders-api, checkout-api]
  db: [orders-db, postgres, shop-db]
  cache: [cart-cache, sessions, redis]
  host: [shop.example.com, www.teashop.example, store.example.org]
  dbUser: [shop, orders]
  dbName: [shop, commerce]
  table: orders
  secondTable: [returns, invoices]
  settings: [{ currency: EUR, free-shipping-from: "50" }, { currency: USD, free-shipping-from: "35" }]
  record: { from: 20000, to: 89999 }
columns: item text
rows: [Cast-iron teapot <<record>>, Sencha 250 g, Bamboo whisk]
