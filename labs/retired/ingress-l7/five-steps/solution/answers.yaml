steps: [ watch, balancer, groups, listeners, rules ]
counts:
  as-it-is: { groups: "3", listeners: "2", rules: "5" }
  same-service: { groups: "3", listeners: "2", rules: "6" }
  new-service: { groups: "4", listeners: "2", rules: "6" }
  one-port: { groups: "3", listeners: "1", rules: "5" }
