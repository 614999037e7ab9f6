right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      after:
        pod: { uid: new, address: new, restarts: none, files: lost }
        sandbox: { uid: same, address: new, restarts: both, files: kept }
        process: { uid: same, address: same, restarts: one, files: kept }
  columns-reversed:
    says: the columns in reverse order
    answers:
      after/process: { files: kept, restarts: one, address: same, uid: same }
      after/sandbox: { files: kept, restarts: both, address: new, uid: same }
      after/pod: { files: lost, restarts: none, address: new, uid: new }
  looked: { says: looks first, commands: [kubectl get pods -o wide] }

wrong:
  sandbox-uid:
    says: "sandbox: uid new"
    answers: { after/sandbox/uid: new }
    fails: uid
    message: uid/sandbox-is-pod
  pod-uid: { says: "pod: uid same", answers: { after/pod/uid: same }, fails: uid }
  process-address:
    says: "process: address new"
    answers: { after/process/address: new }
    fails: address
    message: address/crash
  sandbox-address:
    says: "sandbox: address same"
    answers: { after/sandbox/address: same }
    fails: address
    message: address/object
  process-restarts:
    says: "process: restarts both"
    answers: { after/process/restarts: both }
    fails: restarts
  sandbox-restarts:
    says: "sandbox: restarts one"
    answers: { after/sandbox/restarts: one }
    fails: restarts
  process-files:
    says: "process: files lost"
    answers: { after/process/files: lost }
    fails: files
    message: files/crash
  sandbox-files:
    says: "sandbox: files lost"
    answers: { after/sandbox/files: lost }
    fails: files
    message: files/sandbox
  pod-files: { says: "pod: files kept", answers: { after/pod/files: kept }, fails: files }
evidence:
  after: { recording: test/parity/data/keys/real-failures.txt }
