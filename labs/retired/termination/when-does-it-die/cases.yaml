right:
  with-the-notice:
    says: a little for noticing the end
    answers: { tidy: 5.2, hook: 25.2, deaf: 30.2, forced-object: 0.1 }
  rounded-up: { answers: { tidy: 6, hook: 26, hook-and-slow: 31, long-hook: 33, deaf: 31 } }
  rounded-down: { answers: { tidy: 4.5, hook: 24.5, forced-process: 1.5 } }

wrong:
  tidy-whole-grace: { says: always 30 s, answers: { tidy: 30 }, fails: tidy, message: tidy/whole-grace }
  hook-whole-grace: { says: always 30 s, answers: { hook: 30 s }, fails: hook, message: hook/whole-grace }
  hook-beside:
    says: SIGTERM beside the hook
    answers: { hook: 5 }
    fails: hook
    message: hook/hook-beside
  hook-added:
    says: hook and grace added
    answers: { hook-and-slow: 35 }
    fails: hook-and-slow
    message: hook-and-slow/added
  hook-finishes:
    says: the hook always finishes
    answers: { long-hook: 40 }
    fails: long-hook
    message: long-hook/finishes
  hook-cut:
    says: all ends with the grace
    answers: { long-hook: 30 }
    fails: long-hook
    message: long-hook/cut
  term-kills: { says: SIGTERM ends everything, answers: { deaf: 0 }, fails: deaf, message: deaf/term-kills }
  force-waits:
    says: the object waits for the node
    answers: { forced-object: 30 }
    fails: forced-object
    message: forced-object/waits
  force-kills:
    says: the process goes with the object
    answers: { forced-process: 0 }
    fails: forced-process
    message: forced-process/at-once
  force-grace:
    says: the whole grace
    answers: { forced-process: 30 }
    fails: forced-process
    message: forced-process/waits
  slow-143:
    says: 143 for a killed process
    answers: { slow-code: "143" }
    fails: slow-code
    message: slow-code/143
  deaf-0:
    says: 0 for a killed process
    answers: { deaf-code: "0" }
    fails: deaf-code
    message: deaf-code/0
  tidy-143:
    says: 143 for a handler
    answers: { tidy-code: "143" }
    fails: tidy-code
    message: tidy-code/143

standard: [answers]

harmless:
  seconds: { says: with the unit, answers: { tidy: 5 s, hook: 25s } }
  go-duration: { says: as Kubernetes prints durations, answers: { deaf: 0m30s } }
  chinese: { says: a Chinese unit, answers: { long-hook: 32 秒 } }
evidence:
  tidy: { recording: test/parity/data/keys/real-pods.txt }
  hook: { recording: test/parity/data/keys/real-pods.txt }
  hook-and-slow: { recording: test/parity/data/keys/real-pods.txt }
  long-hook: { recording: test/parity/data/keys/real-pods.txt }
  deaf: { recording: test/parity/data/keys/real-pods.txt }
  forced-object: { recording: test/parity/data/keys/real-pods.txt }
  forced-process: { recording: test/parity/data/keys/real-pods.txt }
  tidy-code: { recording: test/parity/data/keys/real-pods.txt }
  slow-code: { recording: test/parity/data/keys/real-pods.txt }
  deaf-code: { recording: test/parity/data/keys/real-pods.txt }
