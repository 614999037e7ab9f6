right:
  service-first:
    says: the service lane first
    answers:
      order: [marked, slice-marked, rules, hook, term, exit, final-phase, slice-emptied, network-gone, object-gone]
  node-first:
    says: the node lane first
    answers:
      order: [marked, hook, term, exit, network-gone, final-phase, object-gone, slice-marked, slice-emptied, rules]
  rules-late:
    says: the rules after SIGTERM
    answers:
      order: [marked, slice-marked, hook, term, rules, exit, network-gone, final-phase, object-gone, slice-emptied]

wrong:
  term-then-hook:
    says: SIGTERM before the closing steps, as the note's numbers say
    answers:
      order: [marked, slice-marked, rules, term, hook, exit, network-gone, final-phase, slice-emptied, object-gone]
    fails: order
    message: order/hook-after-term
  object-first:
    says: the object goes, then the containers end
    answers:
      order: [marked, object-gone, slice-marked, rules, hook, term, exit, network-gone, final-phase, slice-emptied]
    fails: order
    message: order/object-first
  leaves-first:
    says: the Pod has left the slice before anything else
    answers:
      order: [marked, slice-marked, slice-emptied, rules, hook, term, exit, network-gone, final-phase, object-gone]
    fails: order
    message: order/slice-after
  network-first:
    says: the network goes before the program ends
    answers:
      order: [marked, slice-marked, rules, network-gone, hook, term, exit, final-phase, slice-emptied, object-gone]
    fails: order
  rules-before-hook:
    says: the rules always change before the hook
    answers: { pairs/rules-hook/order: first }
    fails: pairs
    message: pairs/service-first
  rules-before-term:
    says: the rules always change before SIGTERM
    answers: { pairs/rules-term/order: first }
    fails: pairs
    message: pairs/service-first
  hook-beside-term:
    says: hook and SIGTERM in no fixed order
    answers: { pairs/hook-term/order: open }
    fails: pairs
    message: pairs/at-once
  object-before-exit:
    says: the object goes before the container ends
    answers: { pairs/exit-object/order: second }
    fails: pairs
    message: pairs/object-first
  kubelet-writes-slices:
    says: the kubelet marks the slice
    answers: { lanes/slice-marked: node }
    fails: lanes
  proxy-kills: { says: the signal comes from the Service, answers: { lanes/term: service }, fails: lanes }

standard: [answers]

harmless:
  lanes-reversed:
    says: the lanes in another order
    answers:
      lanes:
        slice-emptied: service
        rules: service
        slice-marked: service
        network-gone: node
        exit: node
        term: node
        hook: node

survivors:
  answer:order/swap-2,3: the hook and the mark of the endpoint have no fixed order
  answer:order/swap-4,5: the rules and the signal have no fixed order
  answer:order/swap-7,8: the network and the final phase have no fixed order
  answer:order/swap-9,10: the slice and the object have no fixed order
evidence:
  order: { recording: test/parity/data/keys/real-pods.txt }
  lanes: { recording: test/parity/data/keys/real-pods.txt }
  pairs: { recording: test/parity/data/keys/real-pods.txt }
