apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: shop
  namespace: flux-system
spec:
  url: https://git.workbook.example/shop.git
  ref:
    branch: main
  interval: 1m
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: production
  namespace: flux-system
spec:
  sourceRef: { kind: GitRepository, name: shop }
  path: ./production
  targetNamespace: default
  interval: 1m
  prune: true
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: staging
  namespace: flux-system
spec:
  sourceRef: { kind: GitRepository, name: shop }
  path: ./staging
  targetNamespace: staging
  interval: 10m
  prune: true
