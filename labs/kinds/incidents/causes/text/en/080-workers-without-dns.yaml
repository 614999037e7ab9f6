diagnosis:
  - The workers cannot resolve the queue's name, although the API can.
  - Their namespace has a new policy.
  - Every rule is limited to TCP.
wrong:
  delete-it: That policy kept the Pods from reaching the Internet. Create a policy that still does, and that allows what the application needs.
