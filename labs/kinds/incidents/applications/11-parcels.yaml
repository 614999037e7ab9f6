version: 1
since: 3
roles: [ingress, cache]
variables:
  ns: [parcels, shipping, courier, tracking]
  team: [delivery, depots]
  web: [tracker, parcel-web, proxy]
  api: [shipments, parcel-api, routing]
  db: [shipments-db, waybills, pg-parcels]
  cache: [scans, route-cache, positions]
  host: [track.example.com, www.courier.example]
  dbUser: [courier, shipping]
  dbName: [parcels, shipments]
  table: parcels
  secondTable: [lockers, claims]
  settings: [{ max-weight-kg: "30", attempts: "2" }, { max-weight-kg: "20", attempts: "3" }]
  record: { from: 20000, to: 89999 }
columns: state text
rows: [PX<<record>> in transit, PX1042 delivered, PX1043 at the depot]
