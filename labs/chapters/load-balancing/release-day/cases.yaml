standard: [manifest]

right:
  fixed-address:
    edits:
      shop.yaml: |
        +  clusterIP: 10.96.0.50

wrong:
  old-addresses:
    move: half-repair
    edits:
      shop.yaml: |
        +  clusterIP: None
    fails: release
  old-port:
    edits:
      shop.yaml: |
        -  ports: [{ port: 8080, targetPort: 8080 }]
        +  ports: [{ port: 80, targetPort: 8080 }]
    fails: spread
    message: port
  proxy-unused:
    edits:
      shop.yaml: |
        -  selector: { app: nginx }
        +  selector: { app: shop }
    fails: spread
  both-selectors:
    edits:
      shop.yaml: |
        -  selector: { app: shop }
        +  selector: { app: nginx }
    fails: spread
    message: loop
  no-such-label:
    move: harmful
    edits:
      shop.yaml: |
        -  selector: { app: nginx }
        +  selector: { app: proxy }
    fails: spread
    message: served
