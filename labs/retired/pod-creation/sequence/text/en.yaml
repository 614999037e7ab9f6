terms:
  - { term: Pod, chinese: 容器组 }
  - { term: binding, chinese: 绑定 }
  - { term: sandbox, chinese: 沙箱 }
predictions:
  order:
    ask: Put the steps in order, with the first at the top.
    options:
      deployment: the API server stores the Deployment
      replica-set: the ReplicaSet is created
      pod: the Pod object is created
      bound: the Pod is bound to a node
      sandbox: the kubelet requests the sandbox
      network: the network plugin assigns the Pod's IP address
      pull: the first image is pulled
      created: the container web is created
      started: the container web is started
      second-created: the container cache is created
      ready: the last container is started
      endpoint: the endpoint is marked as ready
  who:
    ask: Which component performs each step?
    options:
      deployment-controller: Deployment controller
      replica-set-controller: ReplicaSet controller
      scheduler: scheduler
      node: kubelet and runtime
      slice-controller: EndpointSlice controller
      replica-set: creates the ReplicaSet
      pod: creates the Pod object
      bound: writes the binding
      network: calls the network plugin
      pull: pulls the image
      ready: starts the last container
      endpoint: updates the EndpointSlice
  wrong:
    ask: Which statements in your colleague's draft are incorrect?
    options:
      sent-to-api: The manifest is sent to the API server.
      node-assigned: The scheduler assigns a node to the Pod.
      ip-last: The Pod gets its IP address after its containers are created.
      all-then-start: The kubelet creates all containers before it starts any.
      scheduler-tells: The scheduler notifies the worker node.
      runtime-runs: The kubelet tells the container runtime to run the containers.
      runtime-pulls: The runtime pulls the image and starts the container.
checks:
  order:
    title: The order of the steps
    proves: The objects are created and bound first. Then the node sets up the sandbox and each container in turn.
  who:
    title: The component behind each step
    proves: Each controller takes one step through the API server, and the node does the rest.
  wrong:
    title: The incorrect statements
    proves: You can tell the real sequence from three plausible mistakes.
messages:
  order:
    expected: the order in which the steps happen
    observed: you put “{second}” before “{first}”
    next: "One of these steps depends on the other. Ask what each one needs: an object, a node, a sandbox or an image."
  order/ip-last:
    expected: the IP address before any container
    observed: you created a container first
    next: Containers join the sandbox's network, which must already exist. Move the network step next to the sandbox.
  order/all-then-start:
    expected: web is started before cache is created
    observed: you created both before starting either
    next: The kubelet finishes with one container before it turns to the next. Keep the steps for web together.
  order/pod-first:
    expected: the ReplicaSet before the Pod
    observed: you put the Pod first
    next: The ReplicaSet controller creates Pods for an existing ReplicaSet. Follow the chain down from the Deployment.
  who:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Each controller creates the objects one level below its own.
  who/node-binds:
    expected: the scheduler writes the binding
    observed: "you answered: kubelet and runtime"
    next: The kubelet only watches for Pods that already name its node. Choose the component that selects the node.
  who/scheduler-ip:
    expected: kubelet and runtime
    observed: "you answered: the scheduler"
    next: The scheduler only selects a node. Choose the components that create the sandbox there.
  wrong:
    expected: exactly the incorrect statements
    observed: your selection has too many or too few
    next: Three statements are incorrect. Compare each with the steps in your first answer.
  wrong/ip-last:
    expected: the statement about the IP address is incorrect
    observed: you did not mark it
    next: The address comes with the sandbox. Compare the plugin's call with the first CreateContainer in the log.
  wrong/all-then-start:
    expected: the statement about creating all containers first is incorrect
    observed: you did not mark it
    next: Containers are handled one at a time. Compare StartContainer for web with CreateContainer for cache in the log.
  wrong/scheduler-tells:
    expected: the statement that the scheduler notifies the node is incorrect
    observed: you did not mark it
    next: The scheduler only writes a binding to the API server. Check in the log how the kubelet learned of the Pod.
hints:
  - Start with the object that kubectl sends, and ask which component is watching for it.
  - The order in the API is Deployment, ReplicaSet, Pod, binding. On the node, the sandbox and its address come first, then each container in turn.
  - "After the binding: sandbox, IP address, first pull, web created, web started, cache created, last container started, endpoint. The statements about the IP address, creating all containers first and notifying the node are incorrect."
simplified:
  - Every write also passes authentication, authorization and admission, which the steps leave out.
