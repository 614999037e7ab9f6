right:
  capitals:
    says: yes and no in capitals
    answers:
      fates:
        deployment: { waited: YES, confirmed: YES }
        stateful-set: { waited: NO, confirmed: YES }
        daemon-set: { waited: NO, confirmed: NO }
        job: { waited: YES, confirmed: YES }
        bare: { waited: NO, confirmed: NO }
  spaces:
    says: spaces around yes and no
    answers:
      fates:
        deployment: { waited: " yes ", confirmed: " yes " }
        stateful-set: { waited: " no ", confirmed: " yes " }
        daemon-set: { waited: " no ", confirmed: " no " }
        job: { waited: " yes ", confirmed: " yes " }
        bare: { waited: " no ", confirmed: " no " }
  number-as-word: { says: the number as text, answers: { twins: "1" } }

wrong:
  stateful-set-waited:
    says: "stateful-set, waited: yes"
    answers: { fates/stateful-set/waited: yes }
    fails: waited
    message: waited/stateful
  bare-waited:
    says: "bare, waited: yes"
    answers: { fates/bare/waited: yes }
    fails: waited
    message: waited/bare
  daemon-set-waited:
    says: "daemon-set, waited: yes"
    answers: { fates/daemon-set/waited: yes }
    fails: waited
    message: waited/daemon
  deployment-waited:
    says: "deployment, waited: no"
    answers: { fates/deployment/waited: no }
    fails: waited
  job-waited: { says: "job, waited: no", answers: { fates/job/waited: no }, fails: waited }
  bare-confirmed:
    says: "bare, confirmed: yes"
    answers: { fates/bare/confirmed: yes }
    fails: confirmed
    message: confirmed/bare
  stateful-set-confirmed:
    says: "stateful-set, confirmed: no"
    answers: { fates/stateful-set/confirmed: no }
    fails: confirmed
    message: confirmed/stateful
  two: { says: two of the same name, answers: { twins: 2 }, fails: twins, message: twins/two }
  none: { says: none is left, answers: { twins: 0 }, fails: twins }

standard: [answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      fates:
        bare: { waited: no, confirmed: no }
        job: { waited: yes, confirmed: yes }
        daemon-set: { waited: no, confirmed: no }
        stateful-set: { waited: no, confirmed: yes }
        deployment: { waited: yes, confirmed: yes }
evidence:
  fates: { recording: test/parity/data/keys/lab-api.txt }
  twins: { recording: test/parity/data/keys/lab-api.txt }
