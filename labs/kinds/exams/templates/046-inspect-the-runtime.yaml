covers: { cka: troubleshooting/output }
chapter: kubelet
variables:
  k: kubectl -n <<namespace>>
  node: [worker-1, worker-2]
  ticket: { from: 1000, to: 9999 }
cluster: { workers: 2 }
objects: |
  apiVersion: v1
  kind: Pod
  metadata: { name: <<app>> }
  spec:
    nodeName: <<node>>
    containers:
      - { name: web, image: "nginx:1.27" }
      - { name: <<other>>, image: "busybox:1.37", command: [sh, -c, "echo batch $((<<ticket>> * 3)) is done; sleep 86400"] }
setUp: [sleep 3]
mustSurvive: [Pod <<namespace>>/<<app>>]
mayChange: []
durationSeconds: 15
checks:
  - id: path
    conditions:
      - command: ssh <<node>> cat "$(grep '^/var/log/' /opt/answers/path.txt)"
        cel: stdout.contains("batch " + string(<<ticket>> * 3))
  - id: stopped
    points: 2
    conditions:
      - object: pod/<<app>>
        phrase: restarts
        cel: object.status.containerStatuses.all(c, (c.restartCount > 0) == (c.name == "web"))
        observed: object.status.containerStatuses.map(c, c.name + "=" + string(c.restartCount)).join(", ")
  - id: id
    conditions:
      - command: <<k>> get pod <<app>> -o jsonpath='{.status.containerStatuses[?(@.name=="web")].containerID} '; cat /opt/answers/id.txt
        cel: size(stdout.split(" ")[1]) >= 12 && stdout.split(" ")[0].contains(stdout.split(" ")[1])
      - {
          object: pod/<<app>>,
          phrase: no-restart,
          cel: "object.status.containerStatuses.exists(c, c.restartCount > 0)",
        }
solution: |
  <<k>> get pod <<app>> -o wide
  ssh <<node>> 'ls /var/log/pods/<<namespace>>_<<app>>_*/<<other>>/0.log' > /opt/answers/path.txt
  ssh <<node>> 'crictl stop $(crictl ps --name web -q)'
  sleep 15
  ssh <<node>> crictl ps --name web -q > /opt/answers/id.txt
right:
  link-and-short-id:
    replace:
      /var/log/pods/<<namespace>>_<<app>>_*/<<other>>/0.log: /var/log/containers/*_<<other>>-*
      -q > /opt: -q | cut -c1-13 > /opt
wrong:
  other-container: { replace: { /<<other>>/0.log: /web/0.log }, fails: path }
  id-of-the-sandbox: { replace: { crictl ps --name web -q >: crictl pods --name <<app>> -q > }, fails: id }
