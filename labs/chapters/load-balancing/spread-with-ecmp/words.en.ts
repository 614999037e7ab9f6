import { expected, taskWords } from "../../../authoring/task-words.en.ts";
import type { LabWords } from "../../../words/words.ts";

export const words: LabWords = taskWords({
  title: "Spread one address over three machines with ECMP",
  task: `Five network namespaces on \`worker-1\` act as hosts. \`router\` sends everything for the public address **203.0.113.80** to \`lb-1\` (10.40.0.11), which is overloaded. \`lb-2\` (10.40.0.12) is ready but idle. \`lb-3\` (10.40.0.13) is new: it listens on port 443, but its setup is unfinished.

Your largest customer, \`office\`, makes all its connections from one address.

- Give \`router\` one multipath route for 203.0.113.80/32, so that the connections of \`office\` **reach all three machines**.
- \`lb-3\` must have **twice the weight** of each of the others.
- Every connection must succeed, and no host may rewrite its addresses.

Type \`ssh worker-1\` first. Test several times with \`ip netns exec office nc -zv -w 1 203.0.113.80 443\`, and see in the Network view which machine responds.`,
  terms: [{ term: "ECMP", chinese: "等价多路径" }],
  checks: {
    spread: {
      title: "One client's connections reach all three machines",
      proves: "A router spreads one client's connections only if its hash includes the ports.",
    },
    weights: {
      title: "lb-3 has twice the weight of the others",
      proves: "Each next hop owns a share of the hash values in proportion to its weight.",
    },
  },
  messages: {
    "spread/connects": expected(
      "30 successful connections",
      "A router does not change the destination address, so each next hop must have 203.0.113.80 itself. Compare `ip addr` in the three machines.",
    ),
    "spread/unchanged": expected(
      "packets from 198.51.100.2 to 203.0.113.80",
      "ECMP chooses only a next hop. Remove any NAT rule or address that you added to `office` or `router`.",
    ),
    spread: expected(
      "connections at lb-1, lb-2 and lb-3",
      "The route needs all three next hops. By default the router hashes only the addresses, which are the same for all these connections.",
    ),
    weights: expected(
      "the weights of lb-1, lb-2 and lb-3 in the ratio 1 to 1 to 2",
      "Check `ip -n router route`. `weight` follows the `via` to which it applies.",
    ),
  },
  hints: [
    "Three things decide: the route's next hops, the fields that the router hashes, and whether each machine accepts packets for the address.",
    "Use `ip route replace` with one `nexthop` for each machine. `lb-1` shows where the public address belongs. The hash policy is a sysctl of `router`.",
    "Run `ip -n lb-3 addr add 203.0.113.80/32 dev lo` and `ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13 weight 2`. In `router`, set `net.ipv4.fib_multipath_hash_policy=1`.",
  ],
  simplified: [
    "The route is static. In production each machine announces the address with BGP, so that a failed machine's next hop is withdrawn.",
  ],
});
