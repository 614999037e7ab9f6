# From the third generation on, the API logs two harmless complaints for every request, and always has. Their texts are
# in engine/node/applications/web/complaints.ts.
# cspell:ignore geoip statsd mmdb changeme
variables:
  apiSettingBefore:
    - { GEOIP_DATABASE: /usr/share/geoip/country.mmdb }
    - { FLAG_OVERRIDES: /etc/<<api>>/flags.json }
    - { TRANSLATIONS: /opt/locales/messages.json }
    - { EXTRA_CA_BUNDLE: /etc/ssl/partners/ca.pem }
    - { PROFILER_LICENSE_ENDS: "2025-12-31" }
    - { POOL_IDLE_SECONDS: "30" }
    - { EXCHANGE_RATES: /opt/rates/latest.csv }
  apiSettingAfter:
    - { RESPONSE_PLUGIN: /opt/plugins/experiments.so }
    - { DEBUG_LOG: /var/log/debug.log }
    - { TRACING_SOCKET: /run/otel/collector.sock }
    - { USAGE_STATISTICS_KEY: changeme }
    - { STATSD_SOCKET: /run/statsd.sock }
    - { HEAP_PROFILE: /var/lib/heap.profile }
    - { CRASH_REPORTER_KEY: disabled }
    - { RETRY_BUDGET: "3" }
flows: []
manifests:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<api>>-config }, data: <<apiSettingBefore>> }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<api>>-config }, data: <<apiSettingAfter>> }
