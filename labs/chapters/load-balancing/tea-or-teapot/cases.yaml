standard: []

right:
  exact:
    from: start
    edits:
      default.conf: |2
           location /cake { proxy_pass http://bakery; }
        -  
        +  location = /tea { proxy_pass http://bar; }
         }

wrong:
  prefix:
    from: start
    edits:
      default.conf: |2
           location /cake { proxy_pass http://bakery; }
        -  
        +  location /tea { proxy_pass http://bar; }
         }
    fails: routes
    message: prefix
  wrong-pod:
    from: start
    edits:
      default.conf: |2
           location /cake { proxy_pass http://bakery; }
        -  
        +  location /tea { proxy_pass http://bakery; }
         }
    fails: routes
  final-slash:
    from: start
    edits:
      default.conf: |2
           location /cake { proxy_pass http://bakery; }
        -  
        +  location /tea/ { proxy_pass http://bar; }
         }
    fails: served
    move: harmful
