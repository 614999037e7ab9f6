right:
  - says: Requests ports 80, 30080 and then 30081
    commands: |
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30081}]}}'
  - says: Reads both errors and recreates the Service with node port 30082
    commands: |
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      kubectl delete service shop
      kubectl create service nodeport shop --tcp=80:5678 --node-port=30082
      sleep 5
wrong:
  - says: Uses node port 30083, which the firewall does not allow
    commands: |
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30083}]}}'
  - says: Sets the external traffic policy to Local, so shop does not respond on both nodes
    commands: |
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local","ports":[{"port":80,"nodePort":30081}]}}'
  - says: Takes node port 30080 away from wiki instead of choosing a free port
    commands: |
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":80}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
      kubectl patch service wiki -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30082}]}}'
      kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
