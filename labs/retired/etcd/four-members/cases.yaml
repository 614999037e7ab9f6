right:
  from-the-last:
    says: the rows from the last to the first
    answers:
      deaths:
        five-three: { writes: no, gets: no, cached: yes }
        five-two: { writes: yes, gets: yes, cached: yes }
        four-two: { writes: no, gets: no, cached: yes }
        four-one: { writes: yes, gets: yes, cached: yes }
        three-two: { writes: no, gets: no, cached: yes }
        three-one: { writes: yes, gets: yes, cached: yes }
  cached-first:
    says: the columns in the other order
    answers:
      deaths:
        three-one: { cached: yes, gets: yes, writes: yes }
        three-two: { cached: yes, gets: no, writes: no }
        four-one: { cached: yes, gets: yes, writes: yes }
        four-two: { cached: yes, gets: no, writes: no }
        five-two: { cached: yes, gets: yes, writes: yes }
        five-three: { cached: yes, gets: no, writes: no }
  booleans:
    says: true and false in place of yes and no
    answers:
      deaths:
        three-one: { writes: true, gets: true, cached: true }
        three-two: { writes: false, gets: false, cached: true }
        four-one: { writes: true, gets: true, cached: true }
        four-two: { writes: false, gets: false, cached: true }
        five-two: { writes: true, gets: true, cached: true }
        five-three: { writes: false, gets: false, cached: true }

wrong:
  four-survive-two:
    says: four survive two deaths
    answers: { deaths/four-two/writes: yes }
    fails: writes
    message: writes/even
  four-do-not-run:
    says: four do not run at all
    answers: { deaths/four-one/writes: no }
    fails: writes
    message: writes/odd
  two-of-five:
    says: two of five are enough
    answers: { deaths/five-three/writes: yes }
    fails: writes
    message: writes/half
  three-stop-at-one:
    says: three stop at the first death
    answers: { deaths/three-one/writes: no }
    fails: writes
  gets-go-on:
    says: reads need no majority
    answers: { deaths/three-two/gets: yes }
    fails: gets
    message: gets/reads-go-on
  gets-stop: { says: reads stop with a majority alive, answers: { deaths/five-two/gets: no }, fails: gets }
  nothing-answers:
    says: without a majority nothing answers
    answers: { deaths/four-two/cached: no }
    fails: cached
    message: cached/nothing
  from-backup:
    says: a backup is needed
    answers: { back: from-backup }
    fails: back
    message: back/from-backup
  new-cluster:
    says: a new cluster is needed
    answers: { back: new-cluster }
    fails: back
    message: back/new-cluster
evidence:
  deaths: { recording: test/parity/data/keys/lab-etcd.txt }
  back: { recording: test/parity/data/keys/etcd.txt }
