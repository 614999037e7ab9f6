checks:
  evidence:
    title: sockets.txt lists the Pod's listening sockets
    proves: An ephemeral container brings its own tools into the Pod's network.
  responds: { title: The client gets a quote }
  untouched: { title: The container quotes has not been restarted or replaced }
messages:
  evidence:
    expected: the sockets of the Pod quotes in sockets.txt
    next: Look at the file. `netstat -ltn` must run inside that Pod, even though its image has no tools.
  responds:
    expected: a quote
    next: Compare `Endpoints` in `kubectl describe service quotes` with what you found inside the Pod.
  untouched:
    expected: the original container
    observed: it was restarted or removed
    next: Start over. You can add a container to a running Pod without disturbing it.
  responds/pod:
    expected: a response from the Pod quotes, which is already warm
    observed: another Pod responds
    next: Compare the endpoints in `kubectl describe service quotes` with `kubectl get pods -o wide`.
hints:
  - "`kubectl describe service quotes` shows an endpoint, so the selector is right. Does anything listen at that address and port?"
  - "`containerPort` is only a declaration. The image has no shell, so bring `netstat` into the Pod with `kubectl debug`."
  - Run `kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt`. Put the port that it shows into `targetPort`, and apply the file.
