title: A memory limit below the real use
change: After a cost review, the memory request and limit of `<<api>>` were lowered to <<limit>>.
explanation: >-
  The API needs about 60 MB, so the kernel killed each new container as soon as it reached its limit of <<limit>>. The new Pod never
  became ready, and the Deployment therefore kept the old Pods, which went on serving. Set the limit above the use that `kubectl top pods` shows.
diagnosis:
  - One Pod of the API keeps restarting, while the two older ones run.
  - Its container was `OOMKilled`, and it is the only one with the lower limit.
wrong:
  no-limit: Without a memory limit, one leaking container can exhaust its node and get other Pods evicted.
  more-replicas: More replicas do not help, because every new one comes from the same template and fails in the same way.
