title: An autoscaler that watches the wrong signal
change: To save money, the workers got a HorizontalPodAutoscaler with a target of <<target>>% of their CPU request.
explanation: >-
  A worker spends most of its time waiting for the mail provider, so even a busy one uses only half of its CPU request. The autoscaler
  took that for spare capacity and went down to one worker, which sends a receipt every 16 seconds while an order arrives every ten.
  Raise `minReplicas` or lower the target. The length of the queue is a better signal for workers than their CPU usage.
diagnosis:
  - Receipts are waiting in the queue.
  - They are being sent without errors, but by a single worker.
  - The autoscaler sees a CPU usage below its target, so it keeps the minimum.
wrong:
  scale-by-hand: Check how many workers there are a minute after you have scaled them. A controller may set that number too.
  higher-maximum: A maximum matters only once it has been reached.
