right:
  first-set-replicate:
    says: first-set counted to replicate
    answers: { events/first-set/operation: replicate }
  out-of-service-heal:
    says: out-of-service counted to heal
    answers: { events/out-of-service/operation: heal }
  both:
    says: both of them
    answers: { events/first-set/operation: replicate, events/out-of-service/operation: heal }

wrong:
  one-missing-scale:
    says: a replacement taken for scaling
    answers: { events/one-missing/operation: scale }
    fails: numbers
    message: numbers/healing
  two-missing-heal:
    says: scaling taken for healing
    answers: { events/two-missing/operation: heal }
    fails: numbers
    message: numbers/scaling
  four-to-two-heal:
    says: scaling down taken for healing
    answers: { events/four-to-two/operation: heal }
    fails: numbers
  bound-replicate:
    says: placing counted to the controllers
    answers: { events/bound/operation: replicate }
    fails: beginnings
    message: beginnings/controller
  second-address-replicate:
    says: the address counted to the replicas
    answers: { events/second-address/operation: replicate }
    fails: beginnings
  stored-scale:
    says: the first number taken for scaling
    answers: { events/stored/operation: scale }
    fails: beginnings
  old-set-down-scale:
    says: the old set taken for scaling
    answers: { events/old-set-down/operation: scale }
    fails: changes
    message: changes/down
  container-again-roll-out:
    says: a restart taken for a roll-out
    answers: { events/container-again/operation: roll-out }
    fails: changes
  new-set-replicate:
    says: the second set taken for more replicas
    answers: { events/new-set/operation: replicate }
    fails: changes

standard: [answers]
evidence:
  events: { nothing: "The answer is a judgement that follows the chapter." }
