right:
  file-last:
    commands:
      - kubectl run web-4 --image=nginx:alpine
      - kubectl run web-5 --image=nginx:alpine
      - sleep 2
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.3

wrong:
  one-pod:
    commands:
      - kubectl run web-4 --image=nginx:alpine
    fails: duplicate
    message: last-address
  two-pods:
    commands:
      - kubectl run web-4 --image=nginx:alpine
      - kubectl run web-5 --image=nginx:alpine
    fails: duplicate
    message: exhausted
  only-the-file:
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.2
    fails: duplicate
    message: forgotten
  one-pod-too-few:
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.2
      - kubectl run web-4 --image=nginx:alpine
    fails: duplicate
    message: in-turn
