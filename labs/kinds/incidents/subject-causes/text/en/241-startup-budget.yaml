title: A start that outgrew its startup budget
change: Version <<nextVersion>> was released. Then, after a large import, the server was set to load <<grown>> records at its start, instead of <<records>>. The running Pods had already started.
exposedBy: A cleanup script deleted both Pods, and their ReplicaSet replaced them.
explanation: >-
  The server opens its port only when it has loaded them all, which takes <<startSeconds>> seconds. The startup probe allowed
  <<startup.attempts>> attempts, <<startup.period>> seconds apart, so the kubelet killed each container while it was loading, and the next one began again. Any budget
  that outlasts the start repairs this, and twice that time or more leaves room for a slower one.
rule: The startup budget, `periodSeconds` × `failureThreshold`, must outlast the slowest start.
diagnosis:
  - No Pod is ready, and the containers are being restarted.
  - The startup probe finds the port closed, so the kubelet kills the container.
  - The server was still loading. At 10000 records a second, it needs <<startSeconds>> seconds.
  - The startup budget is only <<startup.budget>> seconds.
wrong:
  too-little: Your change arrived, and the new Pod runs for longer, but it is still killed. See in `kubectl logs --previous` how far it gets.
  longer-timeout: A timeout limits the wait for a reply, but a refused connection fails at once.
  fewer-records: The ConfigMap `<<settings>>` stands for the application's code and data, which you cannot change during an incident. Put its values back.
