start-order: [ proxy, logger, app ]
stop-order: [ app, logger, proxy ]
calm: 14
late: { logger: { signal: 29, code: "137" }, proxy: { signal: 30, code: "137" } }
