import type { Mistake } from "../../../verify/mistake.ts";
import { cellChanges } from "../../../verify/table-variants.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const cell = cellChanges(solution);
const { answered, typed } = triesOf(solution);
const [remove = ""] = solution.commands;

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(
    typed("own-rule", "masquerades every connection to a Service", [
      "ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -m conntrack --ctstate DNAT -j MASQUERADE",
    ]),
    "neighbour/masqueraded",
  ),
  cell("returns", "without/end", "answered", "returns/easy"),
  cell("returns", "without/end", "refused", "returns"),
  cell("returns", "with/source", "shop", "returns"),
  cell("returns", "with/source", "service", "returns/service-speaks"),
  cell("returns", "with/end", "dropped", "returns"),
  wrong(answered("others-fail", "nobody gets an answer", { others: "dropped" }), "others/dropped"),
  wrong(
    typed("new-pod", "the Pod is made again", [
      "kubectl delete pod shop --now",
      "kubectl apply -f shop.yaml",
      "sleep 15",
    ]),
    "repaired",
  ),
  wrong(typed("forgotten", "all connections are forgotten", ["ssh worker-1 conntrack -F"]), "repaired"),
  wrong(
    typed("other-rule", "kube-proxy's own rule goes as well", ["ssh worker-1 iptables -t nat -F POSTROUTING"]),
    "repaired/other",
  ),
  wrong(typed("no-client", "the other Pod goes, too", [remove, "kubectl delete pod client --now"]), "neighbour"),
];
