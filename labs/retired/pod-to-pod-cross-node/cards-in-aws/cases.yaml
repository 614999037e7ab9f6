right:
  rows-reversed: { says: the rows in reverse order }
  columns-reversed:
    says: the columns in reverse order
    answers:
      cards/1: { addresses: 1, card: 2 }
      cards/9: { addresses: 2, card: 2 }
      cards/10: { addresses: 2, card: 3 }
  tried: { says: tries something first, commands: [kubectl get nodes -o wide] }

wrong:
  limits-m5.large-pods-27: { says: "m5.large/pods: 27", answers: { limits/m5.large/pods: 27 }, fails: limits }
  limits-m5.large-pods-3:
    says: "m5.large/pods: 3"
    answers: { limits/m5.large/pods: 3 }
    fails: limits
    message: limits/card-each
  limits-m5.large-pods-30:
    says: "m5.large/pods: 30"
    answers: { limits/m5.large/pods: 30 }
    fails: limits
    message: limits/every-address
  limits-t3.small-pods-14:
    says: "t3.small/pods: 14"
    answers: { limits/t3.small/pods: 14 }
    fails: limits
    message: limits/every-address
  cards-10-card-10:
    says: "10/card: 10"
    answers: { cards/10/card: 10 }
    fails: card
    message: card/card-each
  cards-9-card-1: { says: "9/card: 1", answers: { cards/9/card: 1 }, fails: card, message: card/when-full }
  cards-10-card-2: { says: "10/card: 2", answers: { cards/10/card: 2 }, fails: card, message: card/when-full }
  cards-9-card-3: { says: "9/card: 3", answers: { cards/9/card: 3 }, fails: card }
  cards-9-addresses-1: { says: "9/addresses: 1", answers: { cards/9/addresses: 1 }, fails: addresses }
  subnet:
    says: the whole subnet
    answers: { range: 10.0.7.0/24 }
    fails: range
    message: range/10.0.7.0/24
  half:
    says: half of the subnet
    answers: { range: 10.0.7.0/25 }
    fails: range
    message: range/10.0.7.0/25
evidence:
  limits: { arithmetic: "ENIs × (addresses - 1) + 2: 3 × 3 + 2, 3 × 9 + 2 and 4 × 14 + 2." }
  cards: { source: "https://github.com/aws/amazon-vpc-cni-k8s/blob/0f77b523b1bd/docs/eni-and-ip-target.md" }
  range: { nothing: "The answer is a fact about this lab's own cluster or files." }
