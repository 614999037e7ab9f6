# The workers' harmless complaints: see noisy.yaml. All are warnings, because the diagram takes a worker's error for a
# broken connection to the queue.
# cspell:ignore dkim statsd
variables:
  workerSettingBefore:
    - { MAIL_LOGO: /opt/templates/logo.png }
    - { DKIM_KEY: /etc/dkim/mail.private }
    - { TRANSLATIONS: /opt/locales/receipts.json }
    - { FLAG_OVERRIDES: /etc/<<worker>>/flags.json }
    - { POOL_IDLE_SECONDS: "60" }
  workerSettingAfter:
    - { STATSD_SOCKET: /run/statsd.sock }
    - { HEAP_PROFILE: /var/lib/heap.profile }
    - { CRASH_REPORTER_KEY: TBD }
    - { RETRY_BUDGET: "5" }
flows: []
manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: &config { name: <<worker>>-config, namespace: <<workerNs>> }
    data: <<workerSettingBefore>>
  - { apiVersion: v1, kind: ConfigMap, metadata: *config, data: <<workerSettingAfter>> }
