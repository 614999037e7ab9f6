kubectl --context kubernetes-admin@city-b apply -f shop.yaml
