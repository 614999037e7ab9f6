terms:
  - { term: authentication, chinese: 认证 }
  - { term: authorization, chinese: 授权 }
  - { term: admission, chinese: 准入控制 }
predictions:
  stages:
    ask: Which stage rejects each command?
    options:
      token: kubectl get pods --token=nonsense (with no client certificate)
      anna: kubectl get pods --as=anna
      bad: "kubectl apply -f bad.yaml (restartPolicy: Sometimes)"
      quota: kubectl apply -f good.yaml (in the namespace full)
      stale: kubectl replace -f stale.yaml (an old resourceVersion)
      authentication: Authentication
      authorization: Authorization
      admission: Admission
      validation: Validation
      storage: Storage
  gates:
    ask: Put the stages of a write in order.
    options:
      authentication: Authentication
      authorization: Authorization
      mutating: Mutating admission and defaults
      schema: Validation of the object
      validating: Validating admission
      storage: Storage in etcd
checks:
  stages:
    title: You matched the commands to their stages
    proves: The wording of an error identifies the stage.
  gates:
    title: You ordered the stages
    proves: The API server checks the client first, then changes the object, and only then judges and stores it.
  authentication:
    title: A request failed authentication
    proves: An unknown token gets 401. On a real cluster, a valid client certificate in your kubeconfig would take precedence over it.
  authorization:
    title: A request failed authorization
    proves: The 403 message names the user, so authentication had succeeded.
  validation:
    title: A request failed validation
    proves: The 422 message names the field and what is wrong with it.
  admission:
    title: A request failed admission
    proves: The message names the rule that rejected the request, such as a quota.
  storage:
    title: A request failed with a conflict
    proves: 409 means that the request conflicts with what is already stored.
messages:
  stages:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: Run that command and see whether the error is about credentials, a user's permissions, a quota, a field or a version.
  stages/forbidden-is-unknown:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The error names anna, so she was identified and only lacks a permission. Failed authentication would give 401 Unauthorized.
  stages/quota-is-permission:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The error says Forbidden, but it names a quota. You have permission to create Pods, and quotas are enforced during admission.
  stages/conflict-is-validation:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The object is valid, but its resourceVersion is stale. That is a conflict with the stored object.
  gates:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: The API server checks the client before the object, and finishes changing the object before judging it.
  gates/validate-first:
    expected: mutating admission before validating admission
    observed: the opposite order
    next: Validating admission must see the final object. Otherwise a later change could break the rule that it had just checked.
  gates/permission-first:
    expected: authentication before authorization
    observed: the opposite order
    next: The API server has to know who the user is before it can look up that user's permissions.
  authentication:
    expected: a request that is rejected at this stage
    observed: none among your failed commands ({found} so far)
    next: "Send an invalid token: `kubectl get pods --token=nonsense`."
  authorization:
    expected: a request that is rejected at this stage
    observed: none among your failed commands ({found} so far)
    next: Send a request as a user without permissions, using `--as=anna`.
  validation:
    expected: a request that is rejected at this stage
    observed: none among your failed commands ({found} so far)
    next: Apply `bad.yaml`, which has a value that its field does not allow.
  admission:
    expected: a request that is rejected at this stage
    observed: none among your failed commands ({found} so far)
    next: Apply `good.yaml`, which is valid but exceeds its namespace's quota.
  storage:
    expected: a request that is rejected at this stage
    observed: none among your failed commands ({found} so far)
    next: Send an old version of an object with `kubectl replace -f stale.yaml`.
hints:
  - Run the five commands from the first question. Each error mentions credentials, a user, a field, a quota or a version.
  - “Unauthorized” is authentication, “cannot list” is authorization, “is invalid” is validation, “exceeded quota” is admission, and “has been modified” is storage.
  - The order is authentication, authorization, mutating admission, validation, validating admission, storage. Run all five commands, including `kubectl replace -f stale.yaml`.
