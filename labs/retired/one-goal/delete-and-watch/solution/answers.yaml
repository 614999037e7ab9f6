who: replica-set-controller
what: new-pods
kubelet: nothing
