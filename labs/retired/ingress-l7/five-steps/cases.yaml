right:
  groups-last:
    says: target groups just before the rules
    answers: { steps: [watch, balancer, listeners, groups, rules] }
  groups-early:
    says: target groups before the balancer
    answers: { steps: [watch, groups, balancer, listeners, rules] }
  rows-reversed:
    says: the table from its end
    answers:
      counts:
        one-port: { groups: "3", listeners: "1", rules: "5" }
        new-service: { groups: "4", listeners: "2", rules: "6" }
        same-service: { groups: "3", listeners: "2", rules: "6" }
        as-it-is: { groups: "3", listeners: "2", rules: "5" }

wrong:
  rules-first:
    says: rules before their listeners
    answers: { steps: [watch, balancer, groups, rules, listeners] }
    fails: steps
    message: steps/no-listener
  rules-before-groups:
    says: rules before what they name
    answers: { steps: [watch, balancer, listeners, rules, groups] }
    fails: steps
  balancer-first:
    says: a balancer before anybody asks
    answers: { steps: [balancer, watch, groups, listeners, rules] }
    fails: steps
  group-per-path:
    says: a target group for each path
    answers: { counts/as-it-is/groups: "5" }
    fails: groups
    message: groups/per-path
  group-per-host:
    says: a target group for each host
    answers: { counts/as-it-is/groups: "2" }
    fails: groups
  listener-per-host:
    says: a listener for each host
    answers: { counts/one-port/listeners: "2" }
    fails: listeners
  rule-per-service: { says: a rule for each Service, answers: { counts/as-it-is/rules: "3" }, fails: rules }

survivors:
  answer:steps/swap-*: target groups may come anywhere between the watch and the rules
evidence:
  steps:
    source: "https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/02970192dc25/docs/how-it-works.md"
  counts:
    source: "https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/02970192dc25/docs/how-it-works.md"
