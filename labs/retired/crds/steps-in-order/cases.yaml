right:
  object-before-controller:
    says: the object is there before the controller
    answers: { steps: [write, apply, established, object, rights, controller] }
  rights-first:
    says: the rights come first of all
    answers: { steps: [rights, write, apply, established, controller, object] }
  rights-early:
    says: the rights come with the definition
    answers: { steps: [write, rights, apply, established, object, controller] }

wrong:
  object-first:
    says: the object comes right after the definition
    answers: { steps: [write, apply, object, established, rights, controller] }
    fails: steps
    message: steps/too-early
  rights-later:
    says: the controller gets its rights when it needs them
    answers: { steps: [write, apply, established, controller, rights, object] }
    fails: steps
    message: steps/no-rights
  controller-first:
    says: the controller runs before its kind is there
    answers: { steps: [rights, controller, write, apply, established, object] }
    fails: steps
  both: { says: both are created, answers: { early: both }, fails: early, message: early/both }
  waits:
    says: the object waits for its kind
    answers: { early: waits }
    fails: early
    message: early/waits
  unchanged:
    says: it was there already
    answers: { again: unchanged }
    fails: again
    message: again/unchanged
  refused-again:
    says: it is refused for ever
    answers: { again: refused }
    fails: again
    message: again/refused

survivors:
  answer:steps/swap-3,4: rights may be given before the kind is served
  answer:steps/swap-5,6: a controller finds objects that were there before it
evidence:
  steps: { recording: test/parity/data/keys/lab-api.txt }
  early: { recording: test/parity/data/keys/api.txt }
  again: { recording: test/parity/data/keys/api.txt }
