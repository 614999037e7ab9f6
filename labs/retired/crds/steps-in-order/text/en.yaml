terms:
  - { term: custom resource, chinese: 自定义资源 }
  - { term: RBAC, chinese: 基于角色的访问控制 }
  - { term: controller, chinese: 控制器 }
predictions:
  steps:
    ask: Put the installation steps in order.
    options:
      write: Write the CRD, with its names, versions and schema
      apply: Apply the CRD
      established: Wait until the CRD is Established
      rights: Grant the controller permissions for the new kind
      controller: Start the controller
      object: Create an object of the new kind
  early:
    ask: What happens to the Boat the first time you run `kubectl apply -f both.yaml`?
    options:
      both: It is created right after the CRD
      refused: It fails because its kind is unknown
      waits: It is queued until its kind is ready
  again:
    ask: You repeat the command five seconds later. What does kubectl report for the Boat?
    options:
      created: created
      unchanged: unchanged
      refused: no matches for its kind
checks:
  steps:
    title: The order of the steps
    proves: The kind must be served before objects or controllers can use it.
  early:
    title: The first apply
    proves: kubectl looks up the Boat's kind before the API server is serving it.
  again:
    title: The second apply
    proves: The kind is now served, and the Boat does not exist yet.
messages:
  steps:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: One of these steps needs the result of the other. Consider which would fail if it ran first.
  steps/too-early:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: The API server does not serve the kind until the CRD is Established, so creating an object earlier fails.
  steps/no-rights:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: A controller is an ordinary API client. Without permissions, its requests fail with 403 Forbidden.
  early/both:
    expected: it fails
    observed: "you answered: it is created"
    next: kubectl looks up the kinds before the new CRD is Established. Run the command to see the error.
  early/waits:
    expected: it fails
    observed: "you answered: it is queued"
    next: kubectl does not queue or retry objects. It reports “no matches for kind” and stores nothing for the Boat.
  again/unchanged:
    expected: created
    observed: "you answered: unchanged"
    next: “unchanged” would mean that the Boat already existed, but the first attempt did not store it.
  again/refused:
    expected: created
    observed: "you answered: no matches for its kind"
    next: The first attempt did create the CRD, and five seconds is enough for it to become Established.
hints:
  - For each step, ask what must already exist for it to succeed.
  - Both the object and the controller need an Established CRD. The controller also needs its permissions before it starts.
  - One valid order is write, apply, wait, grant permissions, start the controller, create the object. The Boat fails the first time and is created the second time.
simplified:
  - Many real controllers retry if they start before their CRD or permissions exist.
