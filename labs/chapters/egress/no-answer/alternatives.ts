import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { FEW_PORTS, solution } from "./solution.ts";

const { typed } = triesOf(solution);
const [translate = "", route = "", open = "", ports = ""] = solution.commands;

/** Other right ways. */
export const alternatives: readonly Variant[] = [
  typed("own-rule", "a rule for what leaves by eth0", [
    "ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -o eth0 ! -d 10.244.0.0/16 -j MASQUERADE",
    route,
    open,
    ports,
  ]),
  typed("by-device", "the route with its device", [
    translate,
    "ssh worker-2 ip route add default via 192.168.64.1 dev eth0",
    open,
    ports,
  ]),
  typed("by-number", "the rule by its number", [translate, route, "ssh worker-3 iptables -D FORWARD 1", ports]),
  typed("more-ports", "a rule with ports enough", [
    translate,
    route,
    open,
    ports,
    `ssh worker-5 iptables -t nat -I ${FEW_PORTS.replace("40001", "49999")}`,
  ]),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = sameAnswers(solution);
