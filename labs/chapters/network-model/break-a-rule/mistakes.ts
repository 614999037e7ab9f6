import type { Mistake } from "../../../verify/mistake.ts";
import { cellChanges } from "../../../verify/table-variants.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const cell = cellChanges(solution);
const { typed } = triesOf(solution);
const [rule = "", route = "", forwarding = "", range = "", pod = ""] = solution.commands;

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(
    typed("one-address", "adds a route for one Pod", [
      rule,
      `ssh worker-2 "ip route add $(kubectl get pod shop -o jsonpath={.status.podIP}) via 192.168.64.6"`,
      forwarding,
      range,
      pod,
    ]),
    "other-pods",
    "ben",
  ),
  cell("troubles", "vault/rule", "reach", "troubles/policy"),
  cell("troubles", "ann/rule", "none", "troubles/works"),
  cell("troubles", "ben/rule", "own-ip", "troubles"),
  cell("troubles", "dan/rule", "none", "troubles/himself"),
  wrong(typed("rule-left", "the rule of worker-1 stays", [route, forwarding, range, pod]), "ann"),
  wrong(typed("route-left", "worker-2 has no route", [rule, forwarding, range, pod]), "ben"),
  wrong(
    typed("wrong-gateway", "a route by the default gateway", [rule, route.replace(/6$/, "1"), forwarding, range, pod]),
    "ben",
  ),
  wrong(typed("forwarding-left", "worker-3 hands nothing on", [rule, route, range, pod]), "cem"),
  wrong(typed("pod-left", "dan keeps his address", [rule, route, forwarding, range]), "dan"),
  wrong(typed("range-left", "a new dan in the same range", [rule, route, forwarding, pod]), "dan"),
  wrong(
    typed("policy-deleted", "the policy is deleted", [
      ...solution.commands,
      "kubectl delete -f policy.yaml",
      "sleep 2",
    ]),
    "vault",
  ),
];
