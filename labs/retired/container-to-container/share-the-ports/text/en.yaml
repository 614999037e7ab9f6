terms:
  - { term: network namespace, chinese: 网络命名空间 }
  - { term: loopback address, chinese: 回环地址 }
  - { term: Pod, chinese: 容器组 }
checks:
  ports:
    title: Both servers respond on their own ports
    proves: The containers of a Pod share one set of ports.
  warmer:
    title: The warmer reaches the application on loopback
    proves: A container's name is not a host name. Its neighbors reach it on localhost.
messages:
  ports:
    expected: "`welcome` on port 8080 and `orders 7` on port 9100"
    next: Only one container of a Pod can listen on a port. Check each `-listen` argument. `containerPort` does not change where a server listens.
  ports/ready:
    expected: all three containers to be ready
    next: Run `kubectl get pods`, and read the log of the container that restarts.
  ports/more:
    expected: changes only to the `-listen` arguments and `URL`
    next: Undo the other change. The containers already share one network stack, so the Pod needs no further settings.
  warmer:
    expected: a URL for port 8080 on the loopback interface
    next: Read `kubectl logs deployment/shop -c warmer`, and look at the host in its URL. How does a process name its own network namespace?
  warmer/log:
    expected: "`welcome` in the warmer's log"
    next: Check that `app` is the container that listens on port 8080.
phrases:
  added: "{field} was added"
  other-arguments: other arguments
hints:
  - One container exits with `address already in use`, and another reports a bad address. Both follow from sharing a network namespace.
  - Move `metrics` to its own port. Then ask which host name reaches a server in the same Pod.
  - Give `metrics` the argument `-listen=:9100`, and set `URL` to `http://localhost:8080`.
