schema: workbook.lab/v2
seed: 51
answer: predictions
picture: none
claims: [000-28, 000-31, 000-34]
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f services.yaml]

predictions:
  - id: names
    kind: many
    options:
      [redis-host, redis-dash, redis-address, echo-udp, echo-tcp, cache-host, api-host, dns-host, kubernetes-host]
  - { id: port, kind: text }
  - { id: links-off, kind: choice, options: [all, none, only-kubernetes] }

runs:
  - steps:
      - kubectl run reader -n shop --image=workbook.example/web-app:1.0
      - sleep 10
      - kubectl exec reader -n shop -- env | sort
      - observe: names
        cel: >-
          {
            "redis-host": "REDIS_MASTER_SERVICE_HOST",
            "redis-dash": "REDIS-MASTER_SERVICE_HOST",
            "redis-address": "REDIS_MASTER_PORT_6379_TCP_ADDR",
            "echo-udp": "ECHO_PORT_53_UDP",
            "echo-tcp": "ECHO_PORT_53_TCP",
            "cache-host": "CACHE_SERVICE_HOST",
            "api-host": "API_SERVICE_HOST",
            "dns-host": "KUBE_DNS_SERVICE_HOST",
            "kubernetes-host": "KUBERNETES_SERVICE_HOST"
          }.transformList(option, name, stdout.matches("(?m)^" + name + "="), option)
      - observe: port
        cel: stdout.find("REDIS_MASTER_PORT=.*").split("=")[1]
  - steps:
      - kubectl run reader -n shop --image=workbook.example/web-app:1.0 --overrides='{"spec":{"enableServiceLinks":false}}'
      - sleep 10
      - kubectl exec reader -n shop -- env | sort
      - observe: links-off
        cel: '["none", "only-kubernetes"][?size(stdout.findAll("_SERVICE_HOST="))].orValue("all")'

checks:
  - id: names
    points: 5
    prediction: names
    diagnoses:
      - { answer: echo-tcp, misconception: service-discovery/variables-need-tcp }
      - { answer: cache-host, misconception: service-discovery/every-service-appears }
      - { answer: api-host, misconception: service-discovery/every-service-appears }
      - { answer: dns-host, misconception: service-discovery/every-service-appears }
  - id: port
    points: 2
    prediction: port
    diagnoses:
      - { answer: "6379", message: number, misconception: service-discovery/port-is-a-number }
  - id: links-off
    prediction: links-off
    diagnoses:
      - { answer: none, misconception: service-discovery/links-off-hides-all }
      - { answer: all, misconception: service-discovery/every-service-appears }
