right:
  host-header:
    edits:
      proxy.yaml: |
        @@
               location / {
        -        proxy_set_header Host $host;
        +        proxy_set_header Host $http_host;
        @@
        -        proxy_set_header Host $host;
        +        proxy_set_header Host $http_host;
  inherited-by-web:
    edits:
      proxy.yaml: |
        -      listen 8080;
        -      location / {
        -        proxy_set_header Host $host;
        +      listen 8080; proxy_set_header Host $host;
                 proxy_set_header X-Forwarded-For $remote_addr;
        +      location / {
        +        
  rewrites:
    edits:
      proxy.yaml: |
        -        proxy_pass http://api/;
        +        rewrite ^/api/(.*)$ /$1 break; proxy_pass http://api;
  slash-for-web:
    edits:
      proxy.yaml: |
        -        proxy_pass http://web;
        +        proxy_pass http://web/;

wrong:
  unknown-name:
    edits:
      proxy.yaml: |
        -        proxy_pass http://api/;
        +        proxy_pass http://apis/;
    fails: paths
    message: paths/starts
  location-without-slash:
    edits:
      proxy.yaml: |
        -      location /api/ {
        +      location /api {
    fails: paths
    message: paths/backend
  keeps-the-prefix:
    edits:
      proxy.yaml: |
        -        proxy_pass http://api/;
        +        proxy_pass http://api;
    fails: paths
  one-more-location:
    edits:
      proxy.yaml: |
        -      listen 8080;
        +      listen 8080; location /static/ { proxy_pass http://web; }
    fails: headers
    message: headers/host
  fixed-host:
    edits:
      proxy.yaml: |
        @@
               location / {
        -        proxy_set_header Host $host;
        +        proxy_set_header Host shop.example;
        @@
        -        proxy_set_header Host $host;
        +        proxy_set_header Host shop.example;
    fails: headers
    message: headers/host
  relies-on-inheritance:
    edits:
      proxy.yaml: |
        -      listen 8080;
        -      location / {
        -        proxy_set_header Host $host;
        +      listen 8080; proxy_set_header Host $host;
                 proxy_set_header X-Forwarded-For $remote_addr;
        +      location / {
        +        
        @@
        -        proxy_set_header Host $host;
        -        proxy_set_header X-Forwarded-For $remote_addr;
        +        
    fails: headers
    message: headers/host
  trusts-the-client:
    edits:
      proxy.yaml: |
        -        proxy_set_header X-Forwarded-For $remote_addr;
        +        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                 proxy_pass http://web;
        @@
        -        proxy_set_header X-Forwarded-For $remote_addr;
        +        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
    fails: headers
  drops-the-version:
    move: harmful
    edits:
      proxy.yaml: |
        -        proxy_set_header X-Api-Version 2;
        +        
    fails: headers
    message: headers/version
  deletes-a-service:
    commands:
      - kubectl apply -f proxy.yaml
      - kubectl delete pod -l app=proxy
      - kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Sets both headers in each location and strips the prefix with a trailing slash
      edits:
        proxy.yaml: |
          @@
                 location /api/ {
          +        proxy_set_header X-Api-Version 2;
          @@
                   proxy_set_header X-Forwarded-For $remote_addr;
          -        proxy_set_header X-Api-Version 2;
    - says: Lets web inherit the headers from the server block and strips the prefix through a named upstream
      from: start
      edits:
        proxy.yaml: |
          @@
             default.conf: |
          +    upstream backend {
          +      server api:80;
          +    }
          @@
                 listen 8080;
          +      proxy_set_header Host $http_host;
          +      proxy_set_header X-Forwarded-For $remote_addr;
          @@
          -      location /api/ {
          +      location ^~ /api/ {
                   proxy_set_header X-Api-Version 2;
          -        proxy_pass http://api;
          +        proxy_set_header Host $http_host;
          +        proxy_set_header X-Forwarded-For $remote_addr;
          +        proxy_pass http://backend/;
  wrong:
    - says: Adds a second location for /api without the slash, so /apiary goes to api although all other paths must go to web unchanged
      edits:
        proxy.yaml: |
          -      location /api/ {
          +      location /api {
          +        proxy_set_header X-Api-Version 2;
          @@
                   proxy_set_header X-Forwarded-For $remote_addr;
          +        proxy_pass http://api/;
          +      }
          +      location /api/ {
                   proxy_set_header X-Api-Version 2;
          +        proxy_set_header Host $host;
          +        proxy_set_header X-Forwarded-For $remote_addr;
    - says: Appends to the X-Forwarded-For of the client for web, although both must get exactly one address
      edits:
        proxy.yaml: |
          -        proxy_set_header X-Forwarded-For $remote_addr;
          +        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                   proxy_pass http://web;
          @@
                 location /api/ {
          +        proxy_set_header X-Api-Version 2;
          @@
                   proxy_set_header X-Forwarded-For $remote_addr;
          -        proxy_set_header X-Api-Version 2;
    - says: Hard-codes the host name for api, although both must see whichever name the client asked for
      edits:
        proxy.yaml: |
          -        proxy_set_header Host $host;
          -        proxy_set_header X-Forwarded-For $remote_addr;
                   proxy_set_header X-Api-Version 2;
          +        proxy_set_header Host shop.example;
          +        proxy_set_header X-Forwarded-For $remote_addr;
