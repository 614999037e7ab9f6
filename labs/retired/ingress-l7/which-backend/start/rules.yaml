apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: workbook
  rules:
    - host: shop.example
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: home, port: { number: 80 } } } }
          - { path: /cart, pathType: Prefix, backend: { service: { name: cart, port: { number: 80 } } } }
          - { path: /cart, pathType: Exact, backend: { service: { name: cart-page, port: { number: 80 } } } }
          - { path: /cart/pay, pathType: Prefix, backend: { service: { name: pay, port: { number: 80 } } } }
    - host: "*.shop.example"
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: partners, port: { number: 80 } } } }
    - http:
        paths:
          - { path: /cart, pathType: Prefix, backend: { service: { name: others, port: { number: 80 } } } }
