right:
  - says: Exposes both Deployments with kubectl expose
    commands: |
      kubectl expose deployment storefront --type=LoadBalancer --port=80 --target-port=8080
      kubectl expose deployment preview --type=NodePort --port=80 --target-port=8080
      sleep 30
      kubectl get services
  - says: Creates the Services with kubectl create service, a fixed node port and an internal Service for admin
    commands: |
      kubectl create service loadbalancer storefront --tcp=80:8080
      kubectl create service nodeport preview --tcp=8080:8080 --node-port=30080
      kubectl create service clusterip admin --tcp=80:8080
      sleep 30
wrong:
  - says: Gives preview the selector tier=backend, although admin must stay unreachable from outside
    commands: |
      kubectl expose deployment storefront --type=LoadBalancer --port=80 --target-port=8080
      kubectl expose deployment preview --type=NodePort --port=80 --target-port=8080 --selector=tier=backend
      sleep 30
  - says: Gives preview a load balancer, although the task forbids one
    commands: |
      kubectl expose deployment storefront --type=LoadBalancer --port=80 --target-port=8080
      kubectl expose deployment preview --type=LoadBalancer --port=80 --target-port=8080
      sleep 30
  - says: Also exposes admin on a node port under another name, although it must stay unreachable from outside
    commands: |
      kubectl expose deployment storefront --type=LoadBalancer --port=80 --target-port=8080
      kubectl expose deployment preview --type=NodePort --port=80 --target-port=8080
      kubectl expose deployment admin --type=NodePort --port=80 --target-port=8080 --name=tools
      sleep 30
