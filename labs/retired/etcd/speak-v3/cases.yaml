right:
  through-variables:
    commands:
      [
        E=etcdctl; V=2,
        $E get /registry/services/specs/default/web --print-value-only | jq .spec,
        ETCDCTL_API=$V $E ls /,
      ]
  with-prefix:
    says: everything below a prefix at once
    commands:
      - etcdctl get /registry/services/specs --prefix
      - ETCDCTL_API=2 etcdctl ls /
  value-only:
    says: only the value
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
        +etcdctl get /registry/services/specs/default/web --print-value-only
  as-fields:
    says: with all fields of the key
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
        +etcdctl get /registry/services/specs/default/web -w fields
  searched:
    says: looked for in all keys
    edits:
      commands.sh: |
        -etcdctl get /registry/services --prefix --keys-only
        +etcdctl get /registry --prefix --keys-only | grep web

wrong:
  silent-write:
    edits:
      commands.sh: |
        +etcdctl put /note hello > /dev/null
    fails: left-alone
    message: left-alone/written
  not-exported:
    commands: [etcdctl get /registry/services/specs/default/web, ETCDCTL_API=2, etcdctl ls /]
    fails: tried-v2
  through-the-api:
    says: reads the Service through the API server
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
        +kubectl get --raw /api/v1/namespaces/default/services/web
    fails: seen-value
  own-key:
    says: writes a key outside /registry
    edits:
      commands.sh: |
        +etcdctl put /note hello
    fails: left-alone
    message: left-alone/written
  without-specs:
    says: the key as one would guess it
    answers: { key: /registry/services/default/web }
    fails: key
    message: key/no-specs
  url:
    says: the URL of the API
    answers: { key: /api/v1/namespaces/default/services/web }
    fails: key
    message: key/url
  endpoints:
    says: the key of the Endpoints
    answers: { key: /registry/services/endpoints/default/web }
    fails: key
    message: key/endpoints
  v2-lists:
    says: v2 still lists keys
    answers: { api-two: lists }
    fails: api-two
    message: api-two/lists
  v2-empty:
    says: v2 is there and empty
    answers: { api-two: empty }
    fails: api-two
    message: api-two/empty
  version-one:
    says: every object has version 1
    answers: { version: "1" }
    fails: version
    message: version/one
  version-four:
    says: every write in the store counts
    answers: { version: "4" }
    fails: version
    message: version/every-write
  keys-only:
    says: only the keys were listed
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
    fails: seen-value
  as-json:
    says: printed as JSON, which hides the value in base64
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
        +etcdctl get /registry/services/specs/default/web -w json
    fails: seen-value
    message: seen-value/base64
  kubectl-only:
    says: the address read by kubectl
    edits:
      commands.sh: |
        -etcdctl get /registry/services/specs/default/web
        +kubectl get service web -o wide
    fails: seen-value
  note-not-tried:
    says: the note's command was not tried
    edits:
      commands.sh: |
        -ETCDCTL_API=2 etcdctl ls /
    fails: tried-v2
  deleted:
    says: the Service deleted by its key
    edits:
      commands.sh: |
        +etcdctl del /registry/services/specs/default/web
    fails: left-alone

standard: [answers]

harmless:
  spaced:
    says: spaces around the key
    answers:
      key: " /registry/services/specs/default/web "
  looked-around:
    says: other commands between
    edits:
      commands.sh: |
        +kubectl get services
         etcdctl get /registry/services/specs/default/web
        +etcdctl endpoint status
  old-first:
    says: the note's command first
    commands:
      - ETCDCTL_API=2 etcdctl ls /
      - etcdctl get /registry/services --prefix --keys-only
      - etcdctl get /registry/services/specs/default/web

blind:
  right:
    - says: Lists the keys, prints the value and runs the command of the handout
    - says: Runs the handout first, filters all keys with grep and prints only the value
      commands:
        - ETCDCTL_API=2 etcdctl ls /
        - etcdctl get --keys-only --prefix / | grep web
        - etcdctl get --print-value-only /registry/services/specs/default/web | grep clusterIP
        - etcdctl get /registry/services/specs/default/web -w fields
    - says: Lists the keys, prints the value and runs the old command
    - says: Filters the whole key list, stores the key in a variable and extracts the address with jq
      commands:
        - ETCDCTL_API=2 etcdctl ls /
        - etcdctl get --keys-only --prefix / | grep services
        - KEY=$(etcdctl get /registry/ --prefix --keys-only | grep specs/default/web)
        - etcdctl get "$KEY" --print-value-only | jq .spec
  wrong:
    - says: Shows the clusterIP with kubectl, although the value of the key must be printed with etcdctl
      edits:
        commands.sh: |
          -etcdctl get /registry/services/specs/default/web
          +etcdctl get /registry/services/specs/default/web --keys-only
          +kubectl get service web -o json
    - says: Writes and deletes a scratch key, although etcd may only be read
      edits:
        commands.sh: |
          +etcdctl put /scratch test
          +etcdctl del /scratch
    - says: Omits ETCDCTL_API=2, although the command of the handout must be run exactly as written
      edits:
        commands.sh: |
          -ETCDCTL_API=2 etcdctl ls /
          +etcdctl ls /
    - says: Reads the address with kubectl and only the key with etcdctl, although the value must be printed from etcd
      edits:
        commands.sh: |
          -etcdctl get /registry/services/specs/default/web
          +etcdctl get /registry/services/specs/default/web --keys-only; kubectl get service web -o json
    - says: Writes a key and deletes it again, although etcd may only be read
      edits:
        commands.sh: |
          @@
           etcdctl get /registry/services/specs/default/web
          +etcdctl put /scratch test
          +etcdctl del /scratch
    - says: Runs the command of the handout without ETCDCTL_API=2, although it must be run exactly as written
      edits:
        commands.sh: |
          -ETCDCTL_API=2 etcdctl ls /
          +etcdctl ls /
    - says: Compacts the history, although nothing in etcd may be changed or deleted
      edits:
        commands.sh: |
          +etcdctl compact 5

survivors:
  drop:1: who knows the key need not list the keys
  word:1/3: another prefix may be listed
evidence:
  key: { recording: test/parity/data/keys/api.txt }
  api-two: { source: "https://github.com/etcd-io/etcd/blob/main/etcdctl/main.go" }
  version: { recording: test/parity/data/keys/lab-api.txt }
