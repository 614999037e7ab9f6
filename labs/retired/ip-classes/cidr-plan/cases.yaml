right:
  shared-space: { says: Pods in the shared space, answers: { pods: 100.64.0.0/10 } }
  other-private:
    says: other private ranges
    answers: { nodes: 172.20.0.0/23, pods: 10.128.0.0/9, services: 172.24.0.0/20 }
  tight:
    says: exactly 256 blocks of 126 addresses
    answers: { pods: 10.200.0.0/17, mask: 25 }
  large-blocks: { says: a /23 for each node, answers: { mask: 23 } }

wrong:
  in-the-office:
    says: Pods in the office's range
    answers: { pods: 10.0.0.0/12 }
    fails: no-overlap
    message: in-the-office
  in-the-vpn:
    says: nodes in the VPN's range
    answers: { nodes: 172.16.4.0/22 }
    fails: no-overlap
    message: in-the-vpn
  services-in-pods:
    says: Services inside the Pods' range
    answers: { services: 10.64.0.0/16 }
    fails: no-overlap
  small-services: { says: a /24 for Services, answers: { services: 10.32.0.0/24 }, fails: enough-services }
  small-mask:
    says: a /26 for each node
    answers: { mask: 26 }
    fails: enough-pods
    message: all-addresses
  tiny-mask: { says: a /28 for each node, answers: { mask: 28 }, fails: enough-pods }
  few-blocks: { says: a /17 for all Pods, answers: { pods: 10.64.0.0/17 }, fails: enough-nodes }
  few-addresses: { says: a /25 for the nodes, answers: { nodes: 192.168.0.0/25 }, fails: enough-nodes }
  public: { says: public addresses for Pods, answers: { pods: 11.0.0.0/12 }, fails: private }
  class-e: { says: class E for Pods, answers: { pods: 240.0.0.0/12 }, fails: private }
  no-range:
    says: an address in place of a range
    answers: { services: 10.32.0.0 }
    fails: no-overlap
    message: unreadable

standard: []

harmless:
  spaces: { says: spaces around the ranges, answers: { pods: " 10.64.0.0/12 " } }
  mask-as-text: { says: the mask as text, answers: { mask: "24" } }
  mask-with-slash: { says: the mask with a slash, answers: { mask: /24 } }
  host-bits: { says: a range named by an address inside, answers: { nodes: 192.168.1.7/22 } }
  wider-services: { says: more Services, answers: { services: 10.32.0.0/12 } }
  wider-nodes: { says: more nodes, answers: { nodes: 192.168.0.0/20 } }
  reversed:
    says: the answers in reverse order
    answers: { mask: 24, services: 10.32.0.0/16, pods: 10.64.0.0/12, nodes: 192.168.0.0/22 }
  moved:
    says: the last answer first
    answers: { mask: 24, nodes: 192.168.0.0/22, pods: 10.64.0.0/12, services: 10.32.0.0/16 }

survivors:
  answer:*/near: another range that holds as well
  answer:mask/one-*: a block half or twice as large holds as well
evidence:
  nodes: { arithmetic: "A /22 has 1,022 addresses for 200 nodes." }
  pods: { arithmetic: "A /12 has 4,096 blocks of /24 for 200 nodes." }
  services: { arithmetic: "A /16 has 65,534 addresses for 2,000 Services." }
  mask: { arithmetic: "A /24 has 253 addresses for 110 Pods." }
