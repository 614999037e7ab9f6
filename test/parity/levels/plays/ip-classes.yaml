five-classes:
  wrong: stops-at-c
  before: ["ssh checkout ip monitor address >>~/addresses &"]
  undo: [": >~/addresses"]
  seconds: 1
  substitutions: [{ text: type dummy, with: type bridge, because: This kernel has no dummy interfaces. }]
  checks:
    classes:
      - command: grep -v Deleted ~/addresses | grep -oP 'inet \K\S+'
        cel: '[r"(?m)^1\d\d\..*/16", r"(?m)^2[01]\d\..*/24", r"(?m)^2[45]\d\."].all(one, stdout.matches(one))'
      - printed: 'lan 23\d\S+\nSIOCSIFADDR: Invalid argument'

move-the-mask:
  wrong: class-b
  after: [ssh checkout ip netns exec router sysctl -w net.ipv4.ip_forward=1]
  substitutions:
    - because: The router is told to forward. On a node it inherits that setting, but here it inherits the host's.

call-every-host:
  wrong: only-the-subnet
  before: [ssh checkout mkdir /var/lib/misc]
  substitutions:
    - text: dhcpcd -1 eth0
      with: dhcpcd -1 eth0; rm -f /var/lib/dhcpcd/eth0.lease
      because: The hosts share a file system, so each would ask for the previous one's lease.
    - text: 169.254.14.211
      with: $(ssh checkout ping -c 2 224.0.0.1 | grep -m 1 -oP 'from \K169[\d.]+')
      because: dhcpcd picks the address at random, so the answer uses the one that replies.
  checks:
    found: [{ printed: 'from 169\.254\.[\d.]+' }]
    reachable:
      - command: ping_from checkout "$(ssh checkout ip -n printer address | grep -oP 'inet \K169[\d.]+')"

private-routes:
  wrong: all-of-172
  checks:
    public: [{ command: kubectl exec shop -- nc -nvz -w 1 172.32.0.9 443, fails: true, contains: unreachable }]
    private:
      - each: [10.160.0.80 5432, 172.29.0.9 22, 192.168.3.9 631]
        command: kubectl exec shop -- nc -nvz -w 1 <<id>>

running-but-refused:
  wrong: localhost

steal-an-address:
  wrong: below-the-range
  checks:
    hidden: [{ command: kubectl exec shop -- curl -sS -m 2 10.108.4.7, fails: true, contains: "curl: " }]

plan-the-ranges:
  wrong: past-the-private-block
  substitutions: [{ because: "The checks `size` and `services` are arithmetic on the file, and are not observed." }]
  checks:
    pods:
      - each: [10.244.0.80 5432, 172.32.0.9 443, 192.168.0.9 631]
        command: kubectl exec shop -- nc -nvz -w 1 <<id>>
    size: []
    services: []
