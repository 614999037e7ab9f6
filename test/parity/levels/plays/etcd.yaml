spare-members:
  wrong: stops-three
  startsOver: [reference]
  checks:
    fewest: [{ command: etcd_running, cel: 'size(stdout.split(" ")) == 3' }]
    write: [{ printed: 'put teapots 4\nOK' }, { command: etcd_key teapots, contains: 4 in version 2 }]

crash-the-leader:
  wrong: only-starts
  startsOver: [reference]
  after: [lead etcd-2, "ssh etcd-1 ': >/var/log/etcd.log'"]
  isTimed: true
  during: [sleep 3]
  substitutions: [{ because: "After the set-up, etcd-2 is made the leader, as it is in the simulation." }]
  checks:
    stopped:
      - &votes-first
        command: ssh etcd-1 cat /var/log/etcd.log | grep -aoE '(sent|cast) Msg(Pre)?Vote.*|elected leader.*' | head -1
        matches: Vote
    majority: [*votes-first, { command: etcd_leader, contains: 192.168.64.203 }]
    read: [*votes-first, { printed: 'get teapots\nteapots\n4' }]

stale-read:
  wrong: normal-read
  startsOver: [reference]
  checks:
    cut: [{ command: "ETCDCTL_ENDPOINTS=etcd-3:2379 etcdctl endpoint health | tail -1", contains: unhealthy }]
    write: [{ command: "ETCDCTL_ENDPOINTS=etcd-1:2379 etcd_key teapots", contains: 4 in version 2 }]
    stale: [{ printed: 'etcd-3:2379.*\nteapots\n5' }]

sell-it-twice:
  wrong: takes-turns
  startsOver: [reference]
  checks:
    twice:
      - printed: 'teapots\n5\n.*\nteapots\n5\n.*\nOK\n.*\nOK'
      - { command: etcd_key teapots, contains: 4 in version 3 }

two-sales:
  wrong: retries-without-reading
  before: ["for n in {2..16}; do etcdctl put other $n; done"]
  substitutions: [{ because: Another key is written up to revision 16 in place of the API server's objects. }]
  checks:
    caught: [{ printed: FAILURE }]
    served: [{ command: etcd_key teapots, contains: 3 in version 5 }]

three-sites:
  wrong: blacks-out-east
  startsOver: [reference]
  checks:
    sites: [{ command: etcd_members, matches: "^etcd-[123] etcd-4 etcd-5$" }]
    blackout:
      - { command: etcd_running, matches: ^etcd-4 etcd-5$ }
      - { printed: 'put teapots 4\nOK' }

restore-the-state:
  wrong: default-directory
  during: [pause 5, "! runs etcd || await 'kubectl get deployment shop' 120"]
  checks:
    responds: [{ printed: HTTP/1.1 200 OK }]
    data: [{ command: ssh control-plane ls /var/lib/etcd/member/snap/db }]
    state:
      - command: kubectl get deployment shop --no-headers --request-timeout=3s
      - { command: ssh worker-1 curl -sS -m 2 10.96.0.80, contains: Welcome }

patch-night:
  wrong: stops-at-once
  before: [sleep 6]
  substitutions: [{ because: "The set-up first waits, because etcd adds a member only after 5 s of healthy connections." }]
  startsOver: [reference]
  checks:
    spare: [{ command: etcd_members, matches: ^etcd-1 etcd-2 etcd-3$ }]
    stopped:
      - { command: etcd_members, matches: ^etcd-1 etcd-2 etcd-3$ }
      - { command: etcd_running, matches: ^etcd-1 etcd-3$ }
    sold: [{ printed: 'put teapots 0\nOK' }]
