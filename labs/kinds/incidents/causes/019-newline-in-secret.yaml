version: 1
area: configuration
chapter: configuration
symptom: errors
touches: [api, db]
change:
  - kubectl -n <<ns>> patch secret <<db>>-credentials -p "{\"data\":{\"password\":\"$(echo <<dbPassword>> | base64)\"}}"
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: password authentication failed }
  - { run: kubectl -n <<ns>> exec <<db>>-0 -- printenv POSTGRES_PASSWORD, shows: <<dbPassword>> }
  - run: kubectl -n <<ns>> get secret <<db>>-credentials -o json | jq '.data.password | @base64d'
    shows: '\\n'
solution:
  - kubectl -n <<ns>> patch secret <<db>>-credentials -p '{"stringData":{"password":"<<dbPassword>>"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  recreate:
    - kubectl -n <<ns>> delete secret <<db>>-credentials
    - >-
      kubectl -n <<ns>> create secret generic <<db>>-credentials --from-literal=username=<<dbUser>>
      --from-literal=password=<<dbPassword>>
    - kubectl -n <<ns>> delete pods -l app=<<api>>
wrong:
  restart-the-database:
    commands: [kubectl -n <<ns>> delete pod <<db>>-0]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("<<db>>(-0. deleted| restarted)"))' }
