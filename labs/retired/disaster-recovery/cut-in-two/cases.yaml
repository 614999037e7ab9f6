right:
  city-b-first:
    says: city B first
    answers:
      sides:
        city-b: { writes: no, fresh: no, old: yes, running: yes, starting: no }
        city-a: { writes: yes, fresh: yes, old: yes, running: yes, starting: yes }
  columns-turned:
    says: the columns in the other order
    answers:
      sides/city-a: { starting: yes, running: yes, old: yes, fresh: yes, writes: yes }
      sides/city-b: { starting: no, running: yes, old: yes, fresh: no, writes: no }
  booleans:
    says: true and false in place of yes and no
    answers:
      sides:
        city-a: { writes: true, fresh: true, old: true, running: true, starting: true }
        city-b: { writes: false, fresh: false, old: true, running: true, starting: false }

wrong:
  both-write:
    says: both sides take writes
    answers: { sides/city-b/writes: yes }
    fails: writes
    message: writes/both
  nobody-writes:
    says: the cut stops all writes
    answers: { sides/city-a/writes: no }
    fails: writes
    message: writes/nobody
  fresh-in-b:
    says: reading always works
    answers: { sides/city-b/fresh: yes }
    fails: reads
    message: reads/fresh
  silent-b:
    says: city B says nothing at all
    answers: { sides/city-b/old: no }
    fails: reads
    message: reads/silent
  no-fresh-in-a: { says: even city A cannot be sure, answers: { sides/city-a/fresh: no }, fails: reads }
  pods-stop:
    says: Pods without a control plane stop
    answers: { sides/city-b/running: no }
    fails: pods
    message: pods/stopped
  pods-start:
    says: the node starts Pods by itself
    answers: { sides/city-b/starting: yes }
    fails: pods
    message: pods/started
  no-start-in-a: { says: nothing starts anywhere, answers: { sides/city-a/starting: no }, fails: pods }
  two-copies:
    says: as many as the Deployment says
    answers: { copies: "2" }
    fails: copies
    message: copies/as-wished
  one-copy:
    says: the copy in city B is gone
    answers: { copies: "1" }
    fails: copies
    message: copies/one-city
  four-copies: { says: each city makes its own two, answers: { copies: "4" }, fails: copies }
evidence:
  sides: { recording: test/parity/data/keys/lab-etcd.txt }
  copies: { arithmetic: "The replica in city B keeps running and is replaced in city A: 2 + 1." }
