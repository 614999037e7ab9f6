import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { CONFLIST, solution } from "./solution.ts";

const { typed } = triesOf(solution);
const [rule = "", route = "", forwarding = "", range = "", pod = ""] = solution.commands;

/** Other right ways. */
export const alternatives: readonly Variant[] = [
  typed("other-order", "the last node first", [range, pod, forwarding, route, rule]),
  typed("by-number", "the rule is deleted by its number", [
    "ssh worker-1 iptables -t nat -D POSTROUTING 1",
    route,
    forwarding,
    range,
    pod,
  ]),
  typed("own-range", "the file stays, with the range of worker-5", [
    rule,
    route,
    forwarding,
    `ssh worker-5 "sed -i s/10.244.3.0/10.244.4.0/ ${CONFLIST}"`,
    pod,
  ]),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = sameAnswers(solution);
