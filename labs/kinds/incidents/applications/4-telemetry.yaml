version: 1
roles: [load-balancer, cache, worker]
variables:
  ns: [telemetry, sensors, metering, fleet]
  team: [devices, observability]
  web: [collector, intake, front-proxy]
  api: [readings, query-api, telemetry-api]
  db: [readings-db, timeseries, archive]
  cache: [buffer, queue, hot-store]
  worker: [aggregator, rollup, enricher]
  workerNs: [analytics, pipeline]
  host: [telemetry.example.com, api.meters.example]
  dbUser: [telemetry, ingest]
  dbName: [telemetry, readings]
  table: readings
  secondTable: [devices, alarms]
  settings: [{ retention-days: "30", window: 5m }, { retention-days: "90", window: 1m }]
  record: { from: 20000, to: 89999 }
columns: reading text
rows: [meter-<<record>> 41.7 kWh, pump-7 3.2 bar, boiler-2 68 C]
