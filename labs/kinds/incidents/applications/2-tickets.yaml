version: 1
roles: [load-balancer, cache]
variables:
  ns: [tickets, boxoffice, events, booking]
  team: [ticketing, venues]
  web: [gateway, portal, tickets-web]
  api: [bookings, booking-api, reservations]
  db: [bookings-db, pg-main, ledger]
  cache: [seat-locks, holds, seat-cache]
  host: [tickets.example.com, book.concerthall.example]
  dbUser: [booking, boxoffice]
  dbName: [tickets, bookings]
  table: bookings
  secondTable: [venues, refunds]
  settings: [{ hold-minutes: "10", seats-per-order: "6" }, { hold-minutes: "15", seats-per-order: "4" }]
  record: { from: 20000, to: 89999 }
columns: seat text
rows: [Stalls F12 ref <<record>>, Balcony B3, Balcony B4]
