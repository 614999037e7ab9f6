commands: { logs: fails, exec: fails, port-forward: fails, get-pods: works, delete: works }
node: { new-pod: works, restart: works, ready: works, top: fails }
wall: server-to-node
