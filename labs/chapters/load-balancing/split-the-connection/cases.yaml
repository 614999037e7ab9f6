wrong:
  layer-4:
    from: start
    edits:
      shop.yaml: |2
           selector:
        -    app: shop
        +    app: haproxy
           ports:
    fails: fits
    message: layer-4
  no-such-label:
    from: start
    edits:
      shop.yaml: |2
           selector:
        -    app: shop
        +    app: proxy
           ports:
    fails: served
    move: harmful
