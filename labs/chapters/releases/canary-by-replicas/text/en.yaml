steps:
  canary: Five Pods serve version 1.0 of a bookstore, and you want to try 2.0 beside them. Open `canary.yaml`, make its draft run that version, and press **Apply**.
  share, room: A canary proves nothing until customers reach it. Edit both files to give it 20% of the connections to the Service `shop`, with five Pods in all.
checks:
  canary: { title: The canary runs version 2.0 }
  share:
    title: One of the Service's five endpoints is the canary
    proves: A Service spreads connections over all Pods that match, whichever Deployment owns them.
  room: { title: No more than five Pods run }
messages:
  canary/version:
    expected: the image workbook.example/web-app:2.0 in the canary
    happened: No Deployment beside `shop` runs `workbook.example/web-app:2.0`.
    next: Check the IMAGES column of `kubectl get deployments -o wide`.
  share:
    expected: four stable Pods and one canary behind the Service
    happened: The canary has {found} of the Service's ready Pods.
    next: Compare the selector in `kubectl get service shop -o wide` with `kubectl get pods --show-labels`, and count the Pods that match.
  room:
    expected: at most 5 Pods
    happened: There are {found} Pods, and room for only five.
    next: Add up the replicas in `kubectl get deployments`.
  share/responds:
    expected: a response from each Pod on the Service's port, 8080
    happened: A request to one of the Pods failed on port 8080.
    next: Without a probe, a Pod is ready even if it does not listen. Compare the canary's container with the stable one.
hints:
  - Run `kubectl get pods --show-labels`. Which label do the Pods of both versions have in common?
  - The Service must select only labels that both versions have. The share is then the canary's replicas divided by all replicas.
  - "Give the canary's template the label `app: shop`, the tag `2.0` and one replica. Give `shop` four replicas, and remove `track` from the Service's selector."
