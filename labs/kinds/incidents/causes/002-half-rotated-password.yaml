version: 1
area: configuration
chapter: configuration
symptom: errors
needs: [cache]
touches: [api, cache]
variables:
  salt: { from: 1000, to: 9999 }
  password: n<<salt>>-quartz
change:
  - >-
    kubectl -n <<ns>> patch secret <<cache>>-auth
    -p '{"metadata":{"annotations":{"generation":"5"}},"stringData":{"password":"<<password>>"}}'
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<cache>>
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: WRONGPASS }
  - { run: kubectl -n <<ns>> exec deployment/<<api>> -- printenv CACHE_PASSWORD, shows: <<cachePassword>> }
  - run: kubectl -n <<ns>> get secret <<cache>>-auth -o jsonpath={.data.password} | base64 -d
    shows: <<password>>
solution:
  - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"CACHE_PASSWORD":"<<password>>"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  share-the-secret:
    - kubectl -n <<ns>> set env deployment/<<api>> --from=secret/<<cache>>-auth --prefix=CACHE_
wrong:
  old-password:
    commands:
      - kubectl -n <<ns>> patch secret <<cache>>-auth -p '{"stringData":{"password":"<<cachePassword>>"}}'
      - kubectl -n <<ns>> rollout restart deployment/<<cache>>
    fails: protections
    forbidden: true
    when:
      command: kubectl -n <<ns>> get secret <<cache>>-auth -o jsonpath={.data.password} | base64 -d
      matches: ^<<cachePassword>>$
  no-restart:
    commands:
      - kubectl -n <<ns>> patch secret <<api>>-secrets -p '{"stringData":{"CACHE_PASSWORD":"<<password>>"}}'
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.matches("<<api>>-secrets (patched|edited|configured|replaced)"))
        && !commands.exists(c, c.stdout.matches("/<<api>> restarted|pod .<<api>>-.* deleted"))
