terms:
  - { term: masquerade, chinese: 地址伪装 }
  - { term: source NAT, chinese: 源地址转换 }
steps:
  translated: |-
    The gateway drops packets from Pod addresses, so Pods on `worker-1` cannot reach the internet. Over `ssh`, give their traffic the node's address, in the empty `nat` chain `IP-MASQ-AGENT`.

    `kubectl exec client -- curl -sS -m 2 198.51.100.7`
  unchanged: |-
    The internet works, but other Pods (`10.244.0.0/16`) and the office (`10.9.0.0/16`) need to know which Pod is calling. Exempt both from masquerading.

    `kubectl exec client -- curl -sS -m 2 10.9.0.5`
checks:
  translated:
    title: Traffic to other networks leaves with the node's address
    proves: The gateway translates only the node's address, so the node has to masquerade first.
  unchanged:
    title: All Pods and all office servers see a Pod's own address
    proves: An exception works only if it comes before the masquerade rule.
messages:
  translated/all:
    expected: all other traffic of every Pod to leave as 192.168.64.3
    happened: Some other traffic did not leave as 192.168.64.3.
    next: Run `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`, and look for an address, protocol or port that gets through without being masqueraded.
  translated:
    expected: every internet server to see 203.0.113.11
    happened: "A call to the internet went wrong: {found}."
    next: Follow a packet for that server through `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`. Which rule matches it first, if any?
  translated/private:
    expected: private servers outside the office to see 192.168.64.3
    happened: "A private server outside the office did not see the node's address: {found}."
    next: Which rule of your chain matches that server first?
  unchanged/office:
    expected: every office server to see the Pod's address
    happened: Traffic to the office did not arrive with the Pod's address.
    next: Which rule matches an office address first? `-A` appends a rule, and `-I` inserts one at the top.
  unchanged/pods:
    expected: Pods to see each other's addresses
    happened: Traffic between Pods did not arrive with its original source.
    next: Find the first rule that matches the address of a Pod on another node in `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`.
  outside-the-chain:
    expected: the masquerade rule in IP-MASQ-AGENT
    happened: "Your rule `{found}` is outside `IP-MASQ-AGENT`, so it still applies to packets that `RETURN` from that chain."
    next: Repeat it with `-D` instead of `-A` to delete it, and masquerade at the end of `IP-MASQ-AGENT`.
phrases:
  no-response-from: no response from {server}
  sees: "{server} sees {seen}"
milestones:
  exempt:
    gained: The chain now has an exception for {name}/16.
hints:
  - "`worker-2` still has the default rules: `ssh worker-2 iptables -t nat -S IP-MASQ-AGENT`. Yours have the same form, but other ranges."
  - You need two `RETURN` rules followed by one `MASQUERADE` rule.
  - Run `ssh worker-1 iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE`. Then insert `-d 10.244.0.0/16 -j RETURN` and `-d 10.9.0.0/16 -j RETURN` before it, with `-I`.
