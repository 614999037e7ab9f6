# cspell:ignore notready
setUp: |
  kubectl run exited --image=alpine --restart=Never -- true
  kubectl run one --image=busybox:1.37 -- sh -c 'echo a; echo b; sleep 9999'
  kubectl run two --image=busybox:1.37 -- sleep 9999
  sleep 20

commands:
  exec, inspect, logs, stop:
    node: worker-1
    suffix: $(crictl ps -q --name one)
    cases: |
      --output=yaml --quiet --timestamps --tail=1
      run -o go-template [[--template={{.status.state}} | --template={{.status.id}}]]
      run [[--timeout=5]]; sleep 2; crictl ps
      echo a | crictl exec [[--interactive]] $(crictl ps -q --name one) cat
      crictl exec -i [[--tty]] $(crictl ps -q --name one) ls /missing 2> /dev/null; true
      crictl exec [[--sync]] $(crictl ps -q --name one) echo a
  images:
    node: worker-1
    cases: --quiet --digests --no-trunc
  pods:
    node: worker-1
    cases: --quiet --latest --last=1 --state=notready --name=one --namespace=other --no-trunc --label=run=one
  ps:
    node: worker-1
    cases: |
      --quiet --latest --last=1 --state=exited --name=one --namespace=other --no-trunc --all --label=io.kubernetes.pod.name=one --output=json
      run [[--pod=$(crictl pods -q --name one)]]
  pull:
    node: worker-1
    setUp: |
      docker login registry.workbook.example -u learner -p secret
      echo 'FROM busybox:1.37' | docker build --push -t registry.workbook.example/app -
    suffix: registry.workbook.example/app
    cases: --creds=learner:secret
  rm, rmp:
    node: worker-1
    cases: run [[--all]] [[--force]]
  rmi:
    node: worker-1
    cases: |
      run [[--all | --prune]]
      crictl pull nginx; run [[--prune]]
