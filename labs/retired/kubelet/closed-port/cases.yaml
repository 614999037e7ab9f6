right:
  words-in-capitals:
    says: the words in capitals
    answers:
      commands: { logs: FAILS, exec: FAILS, port-forward: FAILS, get-pods: WORKS, delete: WORKS }
      node/new-pod: WORKS
      node/restart: WORKS
      node/ready: WORKS
      node/top: FAILS
  spaces-in-words:
    says: spaces around the words
    answers:
      commands:
        logs: " fails "
        exec: " fails "
        port-forward: " fails "
        get-pods: " works "
        delete: " works "
      node/new-pod: " works "
      node/restart: " works "
      node/ready: " works "
      node/top: " fails "
  capital-in-words:
    says: a capital at the front of the words
    answers:
      commands: { logs: Fails, exec: Fails, port-forward: Fails, get-pods: Works, delete: Works }
      node/new-pod: Works
      node/restart: Works
      node/ready: Works
      node/top: Fails

wrong:
  logs-works:
    says: "logs: works"
    answers: { commands/logs: works }
    fails: commands
    message: commands/reads-only-the-api
  get-pods-fails:
    says: "get-pods: fails"
    answers: { commands/get-pods: fails }
    fails: commands
    message: commands/all-fails
  delete-fails:
    says: "delete: fails"
    answers: { commands/delete: fails }
    fails: commands
    message: commands/delete-is-a-call
  exec-works: { says: "exec: works", answers: { commands/exec: works }, fails: commands }
  port-forward-works:
    says: "port-forward: works"
    answers: { commands/port-forward: works }
    fails: commands
  new-pod-fails:
    says: "new-pod: fails"
    answers: { node/new-pod: fails }
    fails: node
    message: node/start-is-a-call
  ready-fails: { says: "ready: fails", answers: { node/ready: fails }, fails: node, message: node/lost }
  restart-fails:
    says: "restart: fails"
    answers: { node/restart: fails }
    fails: node
    message: node/remote-probes
  top-works: { says: "top: works", answers: { node/top: works }, fails: node }
  outwards:
    says: the node must be let out
    answers: { wall: node-to-server }
    fails: wall
    message: wall/node-to-server
  from-the-laptop:
    says: kubectl must reach the node
    answers: { wall: laptop-to-node }
    fails: wall
    message: wall/laptop-to-node
evidence:
  commands: { recording: test/parity/data/keys/real-failures.txt }
  node: { source: "https://github.com/kubernetes-sigs/metrics-server/blob/0128906e5b8c/README.md" }
  wall: { recording: test/parity/data/keys/real-failures.txt }
