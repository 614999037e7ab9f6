terms:
  - { term: admission, chinese: 准入控制 }
  - { term: validating admission, chinese: 验证准入 }
  - { term: init container, chinese: 初始化容器 }
steps:
  unbound: "`policy.yaml` holds a policy meant to limit `prod` to images from `registry.local/`."
  foreign, test: |-
    Add a binding to `policy.yaml` that enforces the policy in `prod` alone, and press **Apply**. It must reject `foreign.yaml` and accept `good.yaml`.

    `kubectl explain validatingadmissionpolicybinding.spec`
  sneaky, good: A Pod can bring in a foreign image another way, as `sneaky.yaml` does. Reject every such Pod, but still accept those that use only `registry.local/`.
  changed, old: Stop `kubectl set image` from bringing a new foreign image into any Pod in `prod`. The existing Pod `old` may keep its own, and must still accept labels.
predictions:
  unbound:
    ask: What does the policy do if you apply it without a binding?
    options:
      all-namespaces: It is enforced in every namespace
      nothing: It has no effect
      warns: It warns but accepts every request
checks:
  unbound:
    title: You predicted the effect of a policy without a binding
    proves: A policy defines a rule, and a binding says where and how to enforce it.
  good:
    title: Pods with images from registry.local/ are accepted in prod
    proves: Images from the approved registry still work.
  test:
    title: Other namespaces, such as dev, are not restricted
    proves: The rule applies only to the namespace that you selected.
  old:
    title: The existing Pod old can still be labeled
    proves: Updates that introduce no new image are allowed.
  foreign:
    title: The Pod foreign is rejected
    proves: The binding enforces the policy.
  sneaky:
    title: The Pod sneaky is rejected
    proves: The policy also checks the images of init containers.
  changed:
    title: The image of good cannot be changed to another registry
    proves: The policy checks updates as well as creations.
messages:
  foreign/unseen:
    expected: every image in prod starts with registry.local/
    observed: "{observed}"
    happened: "A foreign image got through: {observed}."
    next: Try a Pod with that image. Which part of its name gets it past your expression?
  unbound/all-namespaces:
    expected: no effect
    observed: you predicted enforcement everywhere
    next: A policy is only a definition. It takes a ValidatingAdmissionPolicyBinding to enforce it.
  unbound/warns:
    expected: no effect
    observed: you predicted a warning
    next: Warn is one of the actions that a binding can specify. Without a binding, the policy is not evaluated.
  good:
    expected: good is accepted
    observed: "{observed}"
    happened: The Pod `good` was rejected, although its image is allowed.
    next: Run `kubectl apply -f good.yaml` and read the error.
  test:
    expected: test in dev is accepted
    observed: "{observed}"
    happened: The Pod `test` was rejected, although it is in `dev`.
    next: Run `kubectl apply -f test.yaml`. Which namespaces does your binding select?
  old:
    expected: old can be labeled
    observed: "{observed}"
    happened: The Pod `old` could not be labeled.
    next: Run `kubectl label pod old -n prod a=b`. That update brings no new image. How could your expression tell?
  foreign:
    expected: foreign is rejected
    observed: "{observed}"
    happened: "`prod` accepted a Pod with `docker.io/registry.local/web:1.0`."
    next: It accepts `nginx` too. Check that the binding names your policy and selects the namespace prod, and then check the policy's rules.
  sneaky:
    expected: sneaky is rejected
    observed: "{observed}"
    happened: "`prod` accepted the Pod `sneaky`."
    next: Find the foreign image in `sneaky.yaml`. Does your expression look there?
  changed:
    expected: good keeps its image
    observed: "{observed}"
    happened: "`kubectl set image` brought a foreign image into `prod`."
    next: Which operation is that? Check that the policy matches it, and that your expression rejects the new image.
  foreign/anywhere:
    expected: foreign is rejected
    observed: "{observed}"
    happened: "`prod` accepted a Pod with `docker.io/registry.local/web:1.0`."
    next: Look at where “registry.local” appears in this image's name, and at what your expression tests.
  foreign/no-deny:
    expected: violations are rejected
    observed: "{observed}"
    happened: The policy rejected nothing.
    next: Apply `foreign.yaml`, and compare what happens with your binding's `validationActions`.
  foreign/unbound:
    expected: the policy is enforced
    observed: "{observed}"
    happened: The policy rejected nothing.
    next: Run `kubectl get validatingadmissionpolicybindings`. What puts a policy into effect?
  too-strict:
    expected: Pods are rejected only in prod, and only for images from other registries
    observed: "{observed}"
    happened: "The policy is too strict: {observed}."
    next: Test the prefix of each image, and bind the policy to the namespace `prod` alone.
  changed/unseen:
    expected: no update brings in an image from another registry
    observed: "{observed}"
    happened: "A foreign image got through: {observed}."
    next: Try that update yourself. Which images does your expression check on an update, and which does it exempt?
phrases:
  refused: "{name} was refused"
  admitted: "{name} was let in"
  images-accepted: a Pod with {images} was accepted
  images-rejected: a Pod with {images} was rejected in {namespace}
  update-accepted: kubectl set image {update} was accepted
  label-refused: the label was refused
story:
  request-1: The grader tries to create good in prod.
  request-2: The grader tries to create foreign in prod.
  request-3: The grader tries to create sneaky in prod.
  request-4: The grader tries to create test in dev.
  request-5: The grader tries to label old.
  request-6: The grader tries to change the image of good.
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - "Begin with a ValidatingAdmissionPolicyBinding, whose spec has `policyName`, `validationActions: [Deny]` and `matchResources.namespaceSelector`. Then try the Pods one at a time."
  - You need the UPDATE operation, an exemption for images already in `oldObject`, and a list of images that includes the optional `initContainers`.
  - "Under `variables`, in double quotes, define `images` as `object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])`, and `previous` as `oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)`. Require `variables.images.all(i, i.startsWith('registry.local/') || i in variables.previous)`."
simplified:
  - Ephemeral containers, which `kubectl debug` adds, also have images. A complete policy would check them too.
  - No existing Pod has an init container from another registry. In a real cluster, let those keep their images too.
