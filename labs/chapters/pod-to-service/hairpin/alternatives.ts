import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const { typed } = triesOf(solution);

/** Other right ways. */
export const alternatives: readonly Variant[] = [
  typed("by-number", "the first rule, by its number", ["ssh worker-1 iptables -t nat -D POSTROUTING 1"]),
  typed("as-root", "with sudo, after a look", [
    "ssh worker-1 sudo iptables -t nat -S POSTROUTING",
    "ssh worker-1 sudo iptables -t nat -D POSTROUTING 1",
  ]),
  typed("moved", "moves the rule to the end of the chain", [
    "ssh worker-1 iptables -t nat -D POSTROUTING 1",
    "ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT",
  ]),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = sameAnswers(solution);
