change: A Job in the namespace `<<tenant>>` requests no CPU, so the quota there refuses its Pods. A quota applies only to its own namespace.
