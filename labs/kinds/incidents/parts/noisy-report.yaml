# Each run of the report logs one harmless complaint: see noisy.yaml.
variables:
  reportSetting:
    - { EXCHANGE_RATES: /opt/rates/latest.csv }
    - { EXTRA_CA_BUNDLE: /etc/ssl/partners/ca.pem }
    - { PROFILER_LICENSE_ENDS: "2026-01-31" }
    - { TRANSLATIONS: /opt/locales/reports.json }
    - { POOL_IDLE_SECONDS: "10" }
flows: []
manifests:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<cronJob>>-config }, data: <<reportSetting>> }
