standard: []

right:
  by-orders:
    from: start
    edits:
      default.conf: |2
         upstream pods {
        -  server shop-1 weight=1;
        +  server shop-1 weight=9;
           server shop-2 weight=1;
        -  server shop-3 weight=1;
        +  server shop-3 weight=4;
         }

wrong:
  backward:
    from: start
    edits:
      default.conf: |2
           server shop-1 weight=1;
        -  server shop-2 weight=1;
        -  server shop-3 weight=1;
        +  server shop-2 weight=4;
        +  server shop-3 weight=2;
         }
    fails: fits
    message: backward
  by-rank:
    from: start
    edits:
      default.conf: |2
         upstream pods {
        -  server shop-1 weight=1;
        +  server shop-1 weight=3;
           server shop-2 weight=1;
        -  server shop-3 weight=1;
        +  server shop-3 weight=2;
         }
    fails: fits
  left-out:
    from: start
    edits:
      default.conf: |2
         upstream pods {
        -  server shop-1 weight=1;
        -  server shop-2 weight=1;
        +  server shop-1 weight=2;
           server shop-3 weight=1;
    fails: fits
    message: left-out
  least-connections:
    from: start
    edits:
      default.conf: |2
         upstream pods {
        +  least_conn;
           server shop-1 weight=1;
    fails: fits
    message: least-connections
  wrong-port:
    from: start
    edits:
      default.conf: |2
         server {
        -  location / { proxy_pass http://pods; }
        +  location / { proxy_pass http://shop-1:8080; }
         }
    fails: served
    move: harmful
