right:
  marks-reversed:
    says: the marks of each row in reverse order
    answers:
      matrix/place: [kubelet-api, scheduler-api]
      matrix/scale: [kubelet-api, controllers-api, scheduler-api]
      matrix/follow: [proxy-api, kubelet-api, controllers-api, scheduler-api]
  capitals:
    says: the marks in capitals
    answers:
      matrix/place: [SCHEDULER-API, KUBELET-API]
      matrix/scale: [SCHEDULER-API, CONTROLLERS-API, KUBELET-API]
      matrix/logs: [KUBELET-API]
      matrix/follow: [SCHEDULER-API, CONTROLLERS-API, KUBELET-API, PROXY-API]
  spaces:
    says: spaces around the marks
    answers:
      matrix/place: [" scheduler-api ", " kubelet-api "]
      matrix/scale: [" scheduler-api ", " controllers-api ", " kubelet-api "]
      matrix/logs: [" kubelet-api "]
      matrix/follow: [" scheduler-api ", " controllers-api ", " kubelet-api ", " proxy-api "]

wrong:
  scheduler-tells:
    says: the scheduler tells the kubelet
    answers: { matrix/place: [scheduler-api, scheduler-kubelet, kubelet-api] }
    fails: place
    message: place/scheduler-kubelet
  controller-tells:
    says: the controller tells the scheduler
    answers: { matrix/scale: [scheduler-api, controllers-api, kubelet-api, controllers-scheduler] }
    fails: scale
    message: scale/controllers-scheduler
  logs-by-nobody:
    says: logs need no connection to the kubelet
    answers: { matrix/logs: [proxy-api] }
    fails: logs
    message: logs/nothing
  proxy-reads-etcd:
    says: kube-proxy reads etcd
    answers: { matrix/follow: [scheduler-api, controllers-api, kubelet-api, proxy-etcd] }
    fails: follow
    message: follow/proxy-etcd
  kubelet-reads-etcd:
    says: the kubelet reads etcd
    answers: { matrix/place: [scheduler-api, kubelet-etcd] }
    fails: place
    message: place/kubelet-etcd
  no-controllers:
    says: a new replica needs no controller
    answers: { matrix/scale: [scheduler-api, kubelet-api] }
    fails: scale
  rules-by-themselves:
    says: the rules follow without kube-proxy
    answers: { matrix/follow: [scheduler-api, controllers-api, kubelet-api] }
    fails: follow

standard: [answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      matrix:
        follow: [scheduler-api, controllers-api, kubelet-api, proxy-api]
        logs: [kubelet-api]
        scale: [scheduler-api, controllers-api, kubelet-api]
        place: [scheduler-api, kubelet-api]
evidence:
  matrix: { recording: test/parity/data/keys/real-failures.txt }
