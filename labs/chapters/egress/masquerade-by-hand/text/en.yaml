terms:
  - { term: masquerade, chinese: 地址伪装 }
  - { term: source NAT, chinese: 源地址转换 }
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
    next: Run `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`, and look for an address, protocol or port that gets through without being masqueraded.
  translated:
    expected: every internet server to see 203.0.113.11
    next: Call the server, and check in the Network view (under ⋯) which source the packet has when it leaves `worker-1`. Compare your chain with that of `worker-2`.
  translated/private:
    expected: private servers outside the office to see 192.168.64.3
    next: Call 172.20.0.9, then find the first rule that matches it in `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`.
  unchanged/office:
    expected: every office server to see the Pod's address
    next: Find the first rule that matches an office address in `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`. `-F IP-MASQ-AGENT` empties the chain for another try.
  unchanged/pods:
    expected: Pods to see each other's addresses
    next: Find the first rule that matches the address of a Pod on another node in `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`.
phrases:
  no-response-from: no response from {server}
  sees: "{server} sees {seen}"
hints:
  - "`worker-2` still has the default rules: `ssh worker-2 iptables -t nat -S IP-MASQ-AGENT`. Yours have the same form, but other ranges."
  - You need two `RETURN` rules followed by one `MASQUERADE` rule.
  - Run `ssh worker-1 iptables -t nat -A IP-MASQ-AGENT` three times, with `-d 10.244.0.0/16 -j RETURN`, then `-d 10.9.0.0/16 -j RETURN`, then `-j MASQUERADE`.
