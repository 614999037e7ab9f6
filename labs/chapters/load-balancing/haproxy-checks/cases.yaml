right:
  inline-condition:
    edits:
      proxy.yaml: |
        -      use_backend api if is_api
        +      use_backend api if { path -m beg /api/ }
  default-server:
    edits:
      proxy.yaml: |
        -      balance roundrobin
        +      default-server check inter 1s
               option httpchk GET /ready
        -      server web-1 web-1:8080 check
        -      server web-2 web-2:8080 check
        +      server web-1 web-1:8080
        +      server web-2 web-2:8080
  sends-the-check:
    edits:
      proxy.yaml: |
        -      option httpchk GET /ready
        +      option httpchk
        +      http-check send meth GET uri /ready
  matches-a-pattern:
    edits:
      proxy.yaml: |
        -      acl is_api path_beg /api/
        +      acl is_api path_reg ^/api/
  expects-a-status:
    edits:
      proxy.yaml: |
        @@
               option httpchk GET /ready
        +      http-check expect status 200
  faster-when-in-doubt:
    edits:
      proxy.yaml: |2
               option httpchk GET /ready
        +      http-check expect status 200-299,304
        +      default-server inter 6s fastinter 1s

wrong:
  unknown-backend:
    edits:
      proxy.yaml: |
        -      use_backend api if is_api
        +      use_backend apis if is_api
    fails: health
    message: health/starts
  tcp-check:
    edits:
      proxy.yaml: |
        -      option httpchk GET /ready
        +      
    fails: health
  checks-the-home-page:
    edits:
      proxy.yaml: |
        -      option httpchk GET /ready
        +      option httpchk GET /
    fails: health
    message: health/swapped
  removes-the-server:
    move: harmful
    edits:
      proxy.yaml: |
        -      server web-2 web-2:8080 check
        +      
    fails: health
    message: health/removed
  keeps-a-reserve:
    edits:
      proxy.yaml: |
        -      server web-2 web-2:8080 check
        +      server web-2 web-2:8080 check backup
    fails: health
    message: health/both
  one-more-prefix:
    edits:
      proxy.yaml: |
        -      acl is_api path_beg /api/
        +      acl is_api path_beg /api/ /v2/
    fails: routes
  only-get:
    edits:
      proxy.yaml: |
        -      use_backend api if is_api
        +      use_backend api if is_api { method GET }
    fails: routes
  no-final-slash:
    edits:
      proxy.yaml: |
        -      acl is_api path_beg /api/
        +      acl is_api path_beg /api
    fails: routes
  matches-anywhere:
    edits:
      proxy.yaml: |
        -      acl is_api path_beg /api/
        +      acl is_api path_sub /api/
    fails: routes
  deletes-a-service:
    commands:
      - kubectl apply -f proxy.yaml
      - kubectl delete pod -l app=proxy
      - kubectl delete service kubernetes
    fails: others
    message: out-of-scope
  slow-while-down:
    edits:
      proxy.yaml: |2
               option httpchk GET /ready
        +      default-server downinter 10s fastinter 1s
    fails: health
    message: health/slow
  accepts-every-status:
    edits:
      proxy.yaml: |2
               option httpchk GET /ready
        +      http-check expect status 200-599
    fails: health

blind:
  right:
    - says: Adds HTTP checks of /ready and an ACL for the prefix /api/
    - says: Uses http-check expect, default-server, full Service names, equal weights and an anonymous ACL
      from: start
      edits:
        proxy.yaml: |
          -      bind :8080
          -      default_backend web
          +      bind *:8080
          +      use_backend application if { path -m beg /api/ }
          +      default_backend pages
          -
          +
          -    backend web
          +    backend application
          +      server main api.default.svc.cluster.local:5678 check
          +
          +    backend pages
                 balance roundrobin
          -      server web-1 web-1:8080
          -      server web-2 web-2:8080
          +      option httpchk /ready
          +      http-check expect status 200
          +      default-server check inter 4s fall 2 rise 1
          +      server first web-1.default.svc.cluster.local:8080 weight 10
          +      server second web-2.default.svc.cluster.local:8080 weight 10
    - says: Ignores case in the path prefix
      edits:
        proxy.yaml: |
          -      acl is_api path_beg /api/
          -      use_backend api if is_api
          +      use_backend api if { path_beg -i /api/ }
          @@
                 server web-2 web-2:8080 check
          -
          +    
  wrong:
    - says: Needs twelve successful checks one second apart, so a recovery is not noticed within ten seconds
      edits:
        proxy.yaml: |
          -      server web-1 web-1:8080 check
          -      server web-2 web-2:8080 check
          +      server web-1 web-1:8080 check inter 1s fall 2 rise 12
          +      server web-2 web-2:8080 check inter 1s fall 2 rise 12
    - says: Matches /api/ anywhere in the path, although only paths that begin with it may go to api
      edits:
        proxy.yaml: |
          -      acl is_api path_beg /api/
          +      acl is_api path_sub /api/
    - says: Needs three failed checks four seconds apart, so noticing a failure can take longer than ten seconds
      edits:
        proxy.yaml: |
          -      server web-1 web-1:8080 check
          -      server web-2 web-2:8080 check
          +      server web-1 web-1:8080 check inter 4s fall 3 rise 1
          +      server web-2 web-2:8080 check inter 4s fall 3 rise 1
