wrong:
  old-addresses:
    edits:
      prices.yaml: |
        -        proxy_pass http://prices-pods;
        +        proxy_pass http://prices-pods:8080;
        @@
           name: prices-pods
         spec:
        +  clusterIP: None
    fails: rollout
