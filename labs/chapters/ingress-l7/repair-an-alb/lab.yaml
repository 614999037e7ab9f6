schema: workbook.lab/v2
version: 2
seed: 3508
answer: files
claims: [003-154, 003-157, 003-160]
simulatedOnly: add-ons
cluster: { workers: 1, addOns: [aws-load-balancer-controller], loadBalancers: [] }
reducedCluster: everyday
editable: [ingress.yaml]
setUp:
  - kubectl run shop --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=shop
  - kubectl run images --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=images
  - kubectl run landing --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=landing
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
      annotations:
        alb.ingress.kubernetes.io/scheme: internet-facing
    spec:
      ingressClassName: alb
      rules:
        - http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: landing
                    port:
                      number: 5678
        - host: shop.example
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: shop
                    port:
                      number: 5678
              - path: /images
                pathType: ImplementationSpecific
                backend:
                  service:
                    name: images
                    port:
                      number: 5678
    EOF
  - sleep 45
mayChange: [Ingress default/shop]
durationSeconds: 60

picture:
  view: alb
  ingress: shop
  requests:
    - { host: shop.example, path: /images/a, to: images }
    - { host: shop.example, path: /cart, to: shop }
    - { host: other.example, path: /, to: landing }
    - { host: shop.example, path: /images, to: images, spare: true }
    - { host: shop.example, path: /images2, to: shop, spare: true }
    - { host: other.test, path: /, to: landing, spare: true }

checks:
  - { id: targets, points: 2, code: true }
  - { id: routes, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { routes: [targets:targets/address] }
