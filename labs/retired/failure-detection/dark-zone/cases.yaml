right:
  as-text:
    says: the numbers as text
    answers: { losses/one/evicted: "1", losses/three/evicted: "0", losses/zone/evicted: "4", losses/all/evicted: "0" }
  about: { says: about ten seconds, answers: { pace: 11 s } }
  go-duration: { says: as Kubernetes prints durations, answers: { pace: 10s } }

wrong:
  one-0: { says: "one: 0", answers: { losses/one/evicted: 0 }, fails: some }
  zone-0: { says: "zone: 0", answers: { losses/zone/evicted: 0 }, fails: some, message: some/none }
  zone-8: { says: "zone: 8", answers: { losses/zone/evicted: 8 }, fails: some }
  three-3:
    says: "three: 3"
    answers: { losses/three/evicted: 3 }
    fails: doubtful
    message: doubtful/three
  all-8: { says: "all: 8", answers: { losses/all/evicted: 8 }, fails: doubtful, message: doubtful/all }
  all-4: { says: "all: 4", answers: { losses/all/evicted: 4 }, fails: doubtful }
  together: { says: all at once, answers: { pace: 0 }, fails: pace, message: pace/together }
  a-minute: { says: one a minute, answers: { pace: 1 min }, fails: pace }

standard: [answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      losses: { all: { evicted: 0 }, zone: { evicted: 4 }, three: { evicted: 0 }, one: { evicted: 1 } }
evidence:
  losses: { recording: test/parity/data/keys/lab-api.txt }
  pace: { recording: test/parity/data/keys/lab-api.txt }
