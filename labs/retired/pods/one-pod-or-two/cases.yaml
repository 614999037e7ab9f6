right:
  web-database-failure:
    says: web-database because of failure
    answers: { pairs/web-database/why: failure }
  api-worker-failure: { says: api-worker because of failure, answers: { pairs/api-worker/why: failure } }
  cache-api-scale: { says: cache-api because of scale, answers: { pairs/cache-api/why: scale } }

wrong:
  one-database:
    says: only the web server is scaled
    answers: { databases: 1 }
    fails: databases
    message: databases/only-web
  no-database: { says: none, answers: { databases: 0 }, fails: databases }
  still-served:
    says: the web server goes on
    answers: { traffic: served }
    fails: traffic
    message: traffic/served
  web-database-same:
    says: one application, one Pod
    answers: { pairs/web-database/place: same }
    fails: place
    message: place/one-app
  cache-api-same:
    says: cache and API together
    answers: { pairs/cache-api/place: same }
    fails: place
    message: place/one-app
  app-log-shipper-separate:
    says: the shipper apart
    answers: { pairs/app-log-shipper/place: separate }
    fails: place
    message: place/files
  app-proxy-separate: { says: the proxy apart, answers: { pairs/app-proxy/place: separate }, fails: place }
  api-worker-same:
    says: API and worker together
    answers: { pairs/api-worker/place: same }
    fails: place
  app-log-shipper-scale:
    says: the shipper because of scale
    answers: { pairs/app-log-shipper/why: scale }
    fails: why
  app-proxy-files: { says: the proxy because of files, answers: { pairs/app-proxy/why: files }, fails: why }

standard: [answers]
evidence:
  databases: { recording: test/parity/data/keys/lab-api.txt }
  traffic: { recording: test/parity/data/keys/real-network.txt }
  pairs: { nothing: "The answer is a judgement that follows the chapter." }
