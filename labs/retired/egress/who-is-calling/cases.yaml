right:
  rows-reversed:
    says: the last row first
    answers:
      seen:
        agent: { address: own }
        white: { address: shared }
        blue: { address: shared }
        green: { address: own }
        red: { address: own }
      grows: { private: { changes: no }, public: { changes: yes } }
  columns-reversed: { says: the last column first }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      seen:
        red: { address: OWN }
        green: { address: OWN }
        blue: { address: SHARED }
        white: { address: SHARED }
        agent: { address: OWN }
      grows/public/changes: YES
      grows/private/changes: NO
  other-order:
    says: the list in another order
    answers: { list: [203.0.113.100, 203.0.113.12, 203.0.113.11] }

wrong:
  seen-red-address-pod:
    says: "red/address: pod"
    answers: { seen/red/address: pod }
    fails: seen
    message: seen/as-pod
  seen-blue-address-private:
    says: "blue/address: private"
    answers: { seen/blue/address: private }
    fails: seen
    message: seen/as-node
  seen-green-address-shared:
    says: "green/address: shared"
    answers: { seen/green/address: shared }
    fails: seen
    message: seen/one-for-all
  seen-white-address-own: { says: "white/address: own", answers: { seen/white/address: own }, fails: seen }
  pods-listed:
    says: the range of Pods as well
    answers: { list: [10.244.0.0/16, 203.0.113.11, 203.0.113.12, 203.0.113.100] }
    fails: list
    message: list/10.244.0.0/16
  gateway-only: { says: only the NAT gateway, answers: { list: [203.0.113.100] }, fails: list }
  grows-public-changes-no: { says: "public/changes: no", answers: { grows/public/changes: no }, fails: grows }
  grows-private-changes-yes:
    says: "private/changes: yes"
    answers: { grows/private/changes: yes }
    fails: grows
  office-red-address-own:
    says: "red/address: own"
    answers: { office/red/address: own }
    fails: office
    message: office/always
  office-blue-address-shared:
    says: "blue/address: shared"
    answers: { office/blue/address: shared }
    fails: office
    message: office/always
  office-red-address-private:
    says: "red/address: private"
    answers: { office/red/address: private }
    fails: office
  office-agent-address-pod:
    says: "agent/address: pod"
    answers: { office/agent/address: pod }
    fails: office
evidence:
  seen: { source: "https://github.com/awsdocs/amazon-eks-user-guide/blob/121d4803ac5b/doc_source/external-snat.md" }
  list: { source: "https://github.com/awsdocs/amazon-eks-user-guide/blob/121d4803ac5b/doc_source/external-snat.md" }
  grows: { source: "https://github.com/awsdocs/amazon-eks-user-guide/blob/121d4803ac5b/doc_source/external-snat.md" }
  office:
    source: "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/tasks/administer-cluster/ip-masq-agent.md"
