version: 1
shape: schedule
since: 3
roles: [ingress]
variables:
  ns: [subscriptions, tea-club, club]
  team: [commerce, loyalty]
  web: [club-web, signup, web]
  api: [members, club-api, api]
  db: [database, postgres, club-db]
  cronJob: [sales-report, totals, summary]
  recipient: [bookkeeping, accounts, intake]
  recipientNs: [finance, accounting]
  host: [club.teashop.example, subscribe.example.com]
  dbUser: club
  dbName: [club, subscriptions]
