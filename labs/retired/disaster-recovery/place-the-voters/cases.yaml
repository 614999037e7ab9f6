right:
  one-in-production:
    says: the single member in centre 1
    answers: { placement/centre-1/members: "1", placement/centre-3/members: "2" }
  one-beside-it:
    says: the single member in centre 2
    answers: { placement/centre-2/members: "1", placement/centre-3/members: "2" }
  with-a-word:
    says: with the word behind the number
    answers: { placement/centre-1/members: 2 members, placement/centre-2/members: 2 members }

wrong:
  three-in-production:
    says: a majority where production is
    answers: { placement/centre-1/members: "3", placement/centre-2/members: "1" }
    fails: any-centre
  far-majority:
    says: a majority in the safe city
    answers: { placement/centre-1/members: "1", placement/centre-2/members: "1", placement/centre-3/members: "3" }
    fails: any-centre
  all-in-one:
    says: all members side by side
    answers: { placement/centre-1/members: "5", placement/centre-2/members: "0", placement/centre-3/members: "0" }
    fails: any-centre
  one-city:
    says: nobody in city B
    answers: { placement/centre-1/members: "3", placement/centre-3/members: "0" }
    fails: any-centre
  six:
    says: a sixth member
    answers: { placement/centre-3/members: "2" }
    fails: any-centre
    message: any-centre/not-five
  one-each:
    says: one in each centre
    answers: { placement/centre-1/members: "1", placement/centre-2/members: "1" }
    fails: any-centre
    message: any-centre/not-five
  three-and-two:
    says: two centres, three and two
    answers: { two-centres: three-and-two }
    fails: two-centres
    message: two-centres/three-and-two
  three-and-three:
    says: two centres, equally strong
    answers: { two-centres: three-and-three }
    fails: two-centres
    message: two-centres/three-and-three
  goes-on:
    says: who survives takes over
    answers: { city-a: goes-on }
    fails: city-a
    message: city-a/goes-on
  shrinks:
    says: the dead are forgotten
    answers: { city-a: shrinks }
    fails: city-a
    message: city-a/shrinks
evidence:
  placement: { recording: test/parity/data/keys/lab-etcd.txt }
  two-centres: { recording: test/parity/data/keys/lab-etcd.txt }
  city-a: { recording: test/parity/data/keys/lab-etcd.txt }
