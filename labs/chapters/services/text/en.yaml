title: "Services: a stable address for Pods"

quiz:
  pods-replaced:
    stem: All Pods behind a Service are deleted and replaced. What happens to the Service's cluster IP?
    options:
      changes: It changes to a new address
      stays: It leads to the new Pods
      lost: It fails until you apply again
    explanations:
      changes: The cluster IP belongs to the Service, not to any Pod. Only the list of endpoints changes.
      stays: The address lasts as long as the Service does, and the endpoints behind it are updated automatically.
      lost: The selector is evaluated continuously, so the new Pods become endpoints without any action from you.
  which-port:
    stem: "The Service `api` has `port: 9000` and `targetPort: 3000`. Which URL should another Pod in its namespace call?"
    options:
      port: "`http://api:9000`"
      target: "`http://api:3000`"
      node: "`http://worker-1:9000`"
    explanations:
      port: Clients connect to the Service's `port`, and the Service forwards the connection to port 3000 of a Pod.
      target: The target port is open on the Pods' own addresses. The Service's address accepts only its `port`.
      node: A ClusterIP Service opens no port on the nodes, and a node port would have a different number.
  no-target-port:
    stem: "Your Pods listen on 8080. Their Service has `port: 80` and no `targetPort`. What happens?"
    options:
      detected: Requests are forwarded to 8080
      rejected: The manifest is rejected
      refused: Connections are refused
    explanations:
      detected: Kubernetes does not detect the application's port. An omitted `targetPort` takes the same value as `port`.
      rejected: The field is optional, so the manifest is valid. The mistake shows only when a client connects.
      refused: "`targetPort` defaults to `port`, so connections go to port 80 of the Pods, where nothing is listening."
  selector-typo:
    stem: A Deployment and a Service are both named `web`, but the Service's selector has a typo. What happens when you apply it?
    options:
      empty: It is created without endpoints
      name: It finds the Pods by the shared name
      rejected: It is rejected as invalid
    explanations:
      empty: A selector that matches nothing is valid, because matching Pods might appear later. Until then, requests fail.
      name: A Service knows nothing about Deployments or their names. It finds Pods only through their labels.
      rejected: Kubernetes cannot tell a typo from a Service that was created before its Pods, so it accepts both.
  other-namespace:
    stem: In a new cluster, how does a Pod in the namespace `shop` reach the Service `web` in `default`?
    options:
      short: It calls `http://web`
      qualified: It calls `http://web.default`
      impossible: It cannot, as namespaces are isolated
    explanations:
      short: A short name is looked up in the client's own namespace, and `shop` has no Service named `web`.
      qualified: Adding the namespace to the name makes the Service resolvable from any namespace in the cluster.
      impossible: Namespaces separate names, but they do not block network traffic. Blocking it requires a NetworkPolicy.
  no-cloud:
    stem: You create a LoadBalancer Service in a cluster that has no cloud provider or load balancer add-on. What happens?
    options:
      rejected: kubectl reports an error
      node: Kubernetes starts a load balancer
      pending: The external IP stays pending
    explanations:
      rejected: The Service is valid and is stored. Nothing checks whether any component is able to fulfill the request.
      node: Kubernetes has no external load balancer of its own. It relies on a cloud provider or an add-on.
      pending: No component provides the address, so it stays `<pending>`. The cluster IP and the node port still work.
  read-the-ports:
    stem: "`kubectl get services` shows `80:31500/TCP` for a NodePort Service. Where does an outside client connect?"
    options:
      service: To a node's address on port 80
      node: To a node's address on port 31500
      pod: To the cluster IP on port 31500
    explanations:
      service: The first number is the Service's `port`, which applies to its cluster IP and not to the nodes.
      node: The second number is the node port. Every node accepts connections on it and forwards them to a Pod.
      pod: The cluster IP is meant for clients inside the cluster, and it accepts connections on port 80.
  database-type:
    stem: A database is used only by other Pods in the cluster. Which Service type suits it?
    options:
      cluster: ClusterIP
      node: NodePort
      balancer: LoadBalancer
    explanations:
      cluster: It gives the Pods a stable name and address without opening anything to clients outside the cluster.
      node: It would work, but it would also open the database to anything that can reach a node.
      balancer: It would give the database an external address that no client needs, and that usually costs money.
  scale-up:
    stem: You scale a Deployment from two replicas to five. What must you do so that its Service uses the new Pods?
    options:
      apply: Apply the Service again
      restart: Restart all of the clients
      nothing: Wait until they are ready
    explanations:
      apply: The Service's manifest holds a selector and no addresses, so there is nothing in it to update.
      restart: Clients keep using the same name and address, and their new connections can reach any of the endpoints.
      nothing: The new Pods have matching labels, so each one starts to receive connections as soon as it is ready.
  stray-pod:
    stem: A Service selects `app=web`. In its namespace, you start a separate test Pod with that label, and it becomes ready. What happens?
    options:
      included: It receives a share of the traffic
      ignored: It is ignored, having no Deployment
      replaces: It takes over all of the traffic
    explanations:
      included: A Service uses every ready Pod that matches its selector, regardless of what created that Pod.
      ignored: A Service does not look at who owns a Pod. Matching labels are enough to make it an endpoint.
      replaces: The other Pods still match the selector, so they remain endpoints and keep receiving connections as well.
  read-the-endpoints:
    stem: |-
      A Pod gets `Connection refused` from `http://quotes:8080`.

      ```text
      $ kubectl describe service quotes | grep -E 'Selector|Port|Endpoints'
      Selector:                 app=quotes
      Port:                     <unset>  8080/TCP
      TargetPort:               80/TCP
      Endpoints:                10.244.1.2:80
      $ kubectl logs deployment/quotes
      Server listening on port 8080
      ```

      What is wrong?
    options:
      selector: The selector matches no ready Pod
      client: The client calls the wrong port of the Service
      target: The Service forwards to the wrong port
    explanations:
      selector: The `Endpoints` line has an address, so the Service has found a ready Pod.
      client: The client calls 8080, which is the Service's `port`, so that part of the path is right.
      target: The endpoint ends in `:80`, but the application listens on 8080. Correct `targetPort`.
  read-the-labels:
    stem: |-
      The Service `cart` has no endpoints.

      ```text
      $ kubectl describe service cart | grep Selector
      Selector:                 app=cart,tier=web
      $ kubectl get pods --show-labels
      NAME     READY   STATUS    RESTARTS   AGE   LABELS
      cart-a   1/1     Running   0          20s   app=cart,team=shop
      cart-b   1/1     Running   0          20s   app=cart,team=shop
      ```

      What is wrong?
    options:
      missing: The Pods lack a label that the selector has
      extra: The selector lacks a label that the Pods have
      owner: The Pods do not belong to a Deployment
    explanations:
      missing: A Pod must have every label in the selector, and neither of these has `tier=web`.
      extra: Further labels on a Pod, such as `team=shop`, do not prevent a match.
      owner: A Service looks only at labels and readiness, whatever created the Pods.
  node-port-inside:
    stem: |-
      Testers reach this Service at `http://worker-1:30080`. A Pod in the same namespace cannot connect to `http://menu:30080`.

      ```yaml
      metadata: { name: menu }
      spec:
        type: NodePort
        selector: { app: menu }
        ports:
          - port: 80
            targetPort: 8080
            nodePort: 30080
      ```

      What is wrong?
    options:
      type: Pods need a second Service, of type ClusterIP
      port: The cluster IP accepts only port 80
      target: Clients inside the cluster have to call 8080
    explanations:
      type: A NodePort Service has a cluster IP and a name too. The type adds an entry point and takes none away.
      port: The name resolves to the cluster IP, which serves `port`. 30080 is open on the nodes' addresses, so the Pod should call `http://menu`.
      target: 8080 is the port on the Pods' own addresses. `http://menu:8080` goes to the cluster IP, and fails in the same way.
  call-from-outside:
    stem: Your terminal is outside the cluster, but can reach the node `worker-1`. Fetch this Service's page directly, with `curl`.
    explanations:
      right: The second number under `PORT(S)` is the node port. Every node forwards connections on {nodePort} to one of the Service's Pods.
      wrong: An outside client has to enter through a node. Which of the two numbers under `PORT(S)` is open there?
  call-another-namespace:
    stem: The Pod `client` is in `default`. Correct the last command, so that this Pod prints the page of the Service `{app}`.
    explanations:
      right: Namespaces separate names, but do not block traffic. The cluster's DNS server resolves `{app}.{namespace}` for Pods in any namespace.
      wrong: A short name is looked up in the client's own namespace. The name has to say where the Service is.
  join-the-service:
    stem: The Service `{app}` has no endpoints. Make this Pod its endpoint, without changing the Service or removing anything.
    explanations:
      right: A Pod must have every label in the selector, and this one lacked `{label}`. Further labels do not prevent a match.
      wrong: Compare the selector with the Pod's labels. Which condition of the selector does the Pod not meet?
  refused-connection:
    stem: The Service has an endpoint, yet the client's request fails. Fix the Service, so that the same request works.
    explanations:
      right: Clients call `port`, and the Service forwards to `targetPort`. That must be where the application listens, here {port}.
      wrong: Follow the request. Which port does the client call, and on which does the application listen?

misconceptions:
  address-follows-the-pods:
    belief: A Service's address changes when its Pods are replaced.
    truth: The cluster IP lasts as long as the Service. Only its endpoints change.
  target-port-is-detected:
    belief: A Service finds out on which port its Pods listen.
    truth: It forwards to targetPort, which defaults to the Service's own port.
  service-finds-deployment-by-name:
    belief: A Service belongs to the Deployment with the same name.
    truth: A Service finds Pods by their labels, and knows nothing about Deployments.
  namespaces-block-traffic:
    belief: Pods cannot reach Services in other namespaces.
    truth: They can, by adding the namespace to the name, unless a NetworkPolicy blocks the traffic.
  load-balancer-is-built-in:
    belief: Kubernetes itself provides the load balancer for a LoadBalancer Service.
    truth: A cloud provider or an add-on provides it. Without one, the external IP stays pending.
