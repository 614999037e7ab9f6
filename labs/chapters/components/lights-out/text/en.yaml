level:
  learned: "Requests pass through none of the six: the container and the kernel's forwarding rules outlast them. But nothing can change now, unless you do a component's job yourself."
checks:
  dark:
    title: All six are off
    proves: Without the kubelet, nothing restarts kube-proxy.
  served:
    title: Customers are still served
    proves: Requests pass through no component.
messages:
  dark:
    expected: six stopped components
    observed: some are running
    happened: "Six components run, and the customers are happy."
    next: "Click a component."
  more:
    expected: six stopped components
    observed: some are running
    happened: "The customers have not noticed a thing."
    next: "Dare another one."
  revived:
    expected: six stopped components
    observed: some are running
    happened: "kube-proxy runs in a Pod, so something restarts it, with a longer wait after each kill."
    next: "Which component runs Pods?"
  watched:
    expected: six stopped components
    observed: some are running
    happened: "Careful: if the controllers hear nothing from the kubelet for 50 seconds, they take its Pod out of the Service."
    next: "Do not let them notice."
  frozen:
    expected: six stopped components
    observed: some are running
    happened: "Without kube-proxy, the node's rules cannot change, so customers get through whatever the controllers decide."
    next: "Dare another one."
  served:
    expected: served customers
    observed: failed requests
    happened: "Requests have failed, because the Service led to no ready Pod."
    next: "Start over, and stop the controllers before they miss the kubelet."
hints:
  - "Stop the controllers, then the kubelet, then kube-proxy, and then the rest."
