right:
  - says: Uses a Service with a manual EndpointSlice, then adds a selector and deletes the slice
    files:
      connect.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          ports:
            - { name: mysql, port: 3306 }
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: db-external
          labels:
            kubernetes.io/service-name: db
            endpointslice.kubernetes.io/managed-by: staff
        addressType: IPv4
        ports:
          - { name: mysql, port: 3306 }
        endpoints:
          - addresses: [192.0.2.10]
      move.sh: |
        # Runs during the migration. The old machine, 192.0.2.10, is shut down a minute later.
        kubectl apply -f database.yaml
        kubectl wait --for=condition=Ready pod/db-0 --timeout=60s
        kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'
        kubectl delete endpointslice db-external
  - says: Uses a headless Service that has the selector from the start, and deletes the manual slice by label
    files:
      connect.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          clusterIP: None
          selector: { app: db }
          ports:
            - { name: sql, port: 3306 }
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: old-machine
          labels:
            kubernetes.io/service-name: db
            endpointslice.kubernetes.io/managed-by: staff
        addressType: IPv4
        ports:
          - { name: sql, port: 3306 }
        endpoints:
          - addresses: [192.0.2.10]
      move.sh: |
        # Runs during the migration. The old machine, 192.0.2.10, is shut down a minute later.
        kubectl apply -f database.yaml
        kubectl wait --for=condition=Ready pod/db-0 --timeout=60s
        kubectl delete endpointslice -l endpointslice.kubernetes.io/managed-by=staff
wrong:
  - says: Adds the selector but keeps the manual slice, so some connections still go to the old machine
    files:
      connect.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          ports:
            - { name: mysql, port: 3306 }
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: db-external
          labels:
            kubernetes.io/service-name: db
            endpointslice.kubernetes.io/managed-by: staff
        addressType: IPv4
        ports:
          - { name: mysql, port: 3306 }
        endpoints:
          - addresses: [192.0.2.10]
      move.sh: |
        # Runs during the migration. The old machine, 192.0.2.10, is shut down a minute later.
        kubectl apply -f database.yaml
        kubectl wait --for=condition=Ready pod/db-0 --timeout=60s
        kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'
  - says: Copies the current address of db-0 into the slice, so connections stop reaching the database when its Pod is replaced
    files:
      connect.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          ports:
            - { name: mysql, port: 3306 }
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: db-external
          labels:
            kubernetes.io/service-name: db
            endpointslice.kubernetes.io/managed-by: staff
        addressType: IPv4
        ports:
          - { name: mysql, port: 3306 }
        endpoints:
          - addresses: [192.0.2.10]
      move.sh: |
        # Runs during the migration. The old machine, 192.0.2.10, is shut down a minute later.
        kubectl apply -f database.yaml
        kubectl wait --for=condition=Ready pod/db-0 --timeout=60s
        kubectl patch endpointslice db-external --type=merge -p "{\"endpoints\":[{\"addresses\":[\"$(kubectl get pod db-0 -o jsonpath='{.status.podIP}')\"]}]}"
  - says: Switches the Service but also recreates shop, which the task forbids
    files:
      connect.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          ports:
            - { name: mysql, port: 3306 }
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: db-external
          labels:
            kubernetes.io/service-name: db
            endpointslice.kubernetes.io/managed-by: staff
        addressType: IPv4
        ports:
          - { name: mysql, port: 3306 }
        endpoints:
          - addresses: [192.0.2.10]
      move.sh: |
        # Runs during the migration. The old machine, 192.0.2.10, is shut down a minute later.
        kubectl apply -f database.yaml
        kubectl wait --for=condition=Ready pod/db-0 --timeout=60s
        kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'
        kubectl delete endpointslice db-external
        kubectl delete pod shop --now
        kubectl run shop --image=busybox -- sleep 100000
        kubectl wait --for=condition=Ready pod/shop --timeout=60s
