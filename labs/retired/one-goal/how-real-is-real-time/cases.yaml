right:
  cautious:
    says: a little more
    answers: { crash: 2, deleted: 3, scaled: 3, node-noticed: 55, node-replaced: 360 }
  by-the-book:
    says: lease, grace and toleration
    answers: { node-noticed: 45, node-replaced: 5 min 50 s }
  minutes: { says: in minutes, answers: { node-replaced: 6 min } }

wrong:
  crash-back-off:
    says: the first restart waits
    answers: { crash: 10 }
    fails: crash
    message: crash/back-off
  crash-minute: { says: a minute, answers: { crash: 1 min }, fails: crash }
  deleted-minute:
    says: a minute for a new Pod
    answers: { deleted: 60 }
    fails: deleted
    message: deleted/minutes
  scaled-minute:
    says: a minute for two Pods
    answers: { scaled: 60 s }
    fails: scaled
    message: scaled/minutes
  noticed-at-once:
    says: a dead node is seen at once
    answers: { node-noticed: 0 }
    fails: node-noticed
    message: node-noticed/at-once
  noticed-late: { says: after five minutes, answers: { node-noticed: 300 }, fails: node-noticed }
  replaced-at-once: { answers: { node-replaced: 2 }, fails: node-replaced, message: node-replaced/at-once }
  replaced-when-noticed:
    says: replaced as soon as it is noticed
    answers: { node-replaced: 52 }
    fails: node-replaced
    message: node-replaced/when-noticed
  hang-seen:
    says: a hang is repaired at once
    answers: { hang: at-once }
    fails: hang
    message: hang/at-once
  hang-soon: { says: a hang is repaired soon, answers: { hang: soon }, fails: hang, message: hang/soon }

standard: [answers]

harmless:
  seconds: { says: with the unit, answers: { crash: 1 s, node-noticed: 50s } }
  go-duration: { says: as Kubernetes prints durations, answers: { node-replaced: 5m50s } }
evidence:
  crash: { recording: test/parity/data/keys/real-failures.txt }
  deleted: { recording: test/parity/data/keys/real-failures.txt }
  scaled: { recording: test/parity/data/keys/real-failures.txt }
  node-noticed: { recording: test/parity/data/keys/node-failure.txt }
  node-replaced: { recording: test/parity/data/keys/node-failure.txt }
  hang: { recording: test/parity/data/keys/real-pods.txt }
