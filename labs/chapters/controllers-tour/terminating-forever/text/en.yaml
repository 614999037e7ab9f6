terms:
  - { term: finalizer, chinese: 终结器 }
  - { term: namespace (Kubernetes), chinese: 命名空间 }
steps:
  holds: |-
    The namespace `shop` was deleted and looks empty, but it is still `Terminating`.

    `kubectl get namespace shop -o yaml`
  gone, nothing-left, rent: |-
    The shop rented storage through a `Bucket`, whose controller has since been switched off. Finish deleting `shop`, and end its rental, which is a ConfigMap in `provider`; `timeout 15 node FILE` runs a program briefly.

    `kubectl get buckets -n shop -o yaml`
  forced: Many web pages recommend a shortcut for a stuck namespace.
predictions:
  holds:
    ask: What is the namespace waiting for?
    options:
      pods: Pods that are slow to shut down
      finalizer: An object in it that has a finalizer
      controller: The namespace controller, which is not running
  forced:
    ask: Suppose that you cleared the finalizers of the namespace itself. What would happen to a Bucket that is still in it?
    options:
      deleted: It would be deleted along with the namespace
      hidden: It would stay in etcd and reappear with a new namespace `shop`
      refused: Nothing, because the API server would reject the change
checks:
  holds:
    title: You identified what the namespace waits for
    proves: A finalizer keeps an object until its controller has cleaned up.
  forced:
    title: You predicted the effect of forcing the deletion
    proves: Forcing removes the namespace but leaves its contents in etcd.
  gone:
    title: The namespace shop is gone
    proves: A terminating namespace is removed automatically once it is empty.
  nothing-left:
    title: None of its objects remain in etcd
    proves: The Bucket was really deleted.
  rent:
    title: The rental of photos is canceled
    proves: This was the cleanup that the finalizer was waiting for.
  others:
    title: The Bucket texts in the namespace blog, and its rental, are untouched
    proves: Your repair affected only the stuck object.
messages:
  holds/pods:
    expected: "{expected}"
    observed: you answered {answered}
    next: There are no Pods in shop. Run `kubectl describe namespace shop` to see what remains.
  holds/controller:
    expected: "{expected}"
    observed: you answered {answered}
    next: The namespace controller is running and reports what it is waiting for. Read the conditions in `kubectl describe namespace shop`.
  forced/deleted:
    expected: "{expected}"
    observed: you answered {answered}
    next: Objects are stored independently of their Namespace object. Removing the namespace by force does not delete them.
  forced/refused:
    expected: "{expected}"
    observed: you answered {answered}
    next: The API server accepts this change, which is what makes the advice dangerous.
  gone:
    expected: the namespace shop is gone
    observed: it still exists
    happened: The namespace `shop` still exists.
    next: Read the conditions in `kubectl describe namespace shop`. Which finalizer remains, and whose job is it?
  nothing-left:
    expected: the Bucket photos is gone
    observed: it is still stored
    happened: The Bucket `photos` is still stored.
    next: Run `kubectl get buckets -A -o yaml`, and look at the finalizers. If you forced the namespace away, recreate it to reach the Bucket.
  rent:
    expected: the rental of photos is canceled
    observed: it is still listed by `kubectl get configmaps -n provider`
    happened: The provider still charges for `photos`.
    next: The finalizer stood for a cleanup. Read `bucket-operator.ts` to see what that was.
  others:
    expected: the Bucket texts and its rental still exist
    observed: one of them was deleted
    next: Start over, and change only the stuck Bucket and its rental.
hints:
  - "`kubectl get all` omits most kinds. Run `kubectl describe namespace shop` and read its conditions."
  - The Bucket `photos` has a finalizer that the operator is supposed to remove. Let the operator run for a moment.
  - Run `timeout 10 node bucket-operator.ts`, then wait up to a minute for the namespace to disappear. Forcing the namespace away would have left the Bucket in etcd.
simplified:
  - The provider is represented by a namespace, and you start the operator by hand. A real operator runs as a Deployment.
