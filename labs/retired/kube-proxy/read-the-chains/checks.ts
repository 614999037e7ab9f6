import { observe, observeEach, show } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";
import { probabilityOf, rulesIn, balancingRules, traceConnection } from "./walk.ts";

const RULE_POSITIONS = ["first", "second", "third"];

/** The random numbers of three connections: one for each `--probability` rule that the connection reaches. */
const DRAWS: Readonly<Record<string, readonly number[]>> = {
  early: [0.2],
  late: [0.9, 0.3],
  middle: [0.4, 0.8],
};

const CONNECTIONS = 300;

const FRACTIONS: Readonly<Record<string, string>> = { "0.25": "1/4", "0.33": "1/3", "0.50": "1/2", "1.00": "1" };

/** The answer option for each chain. The last chain does the DNAT. */
const CHAIN_OPTIONS: readonly (readonly [RegExp, string])[] = [
  [/^PREROUTING$/, "prerouting"],
  [/^KUBE-SERVICES$/, "services"],
  [/^KUBE-SVC-/, "service"],
  [/^KUBE-SEP-/, "endpoint"],
];

const RUNS: readonly Run[] = [
  {
    steps: [
      "ssh worker-1 iptables-save -t nat | grep -e default/shop -e '-j KUBE-SERVICES'",
      { remark: "from-the-rules" },
      ...RULE_POSITIONS.map((position, index) =>
        observe(
          `chances/${position}/chance`,
          (observation) => FRACTIONS[probabilitiesIn(observation)[index]?.toFixed(2) ?? ""] ?? "",
        ),
      ),
      observe("way", ({ stdout }) => [
        ...traceConnection(rulesIn(stdout), [0]).chains.map(
          (chain) => CHAIN_OPTIONS.find(([name]) => name.test(chain))?.[1] ?? chain,
        ),
        "rewritten",
      ]),
      ...observeEach("draws/*/pod", DRAWS, (draws, { stdout }) => traceConnection(rulesIn(stdout), draws).destination),
      observe("last", (observation) => {
        const earlierRules = probabilitiesIn(observation).slice(0, -1);
        const remaining = earlierRules.reduce((rest, probability) => rest * (1 - probability), CONNECTIONS);
        return Math.floor(remaining + 0.5);
      }),
      { remark: "no-backends" },
      ...RULE_POSITIONS.map(() => show("ssh worker-1 curl -sS -m 1 10.96.0.80")),
    ],
  },
];

export const code: LabCode = { runs: RUNS };

function probabilitiesIn({ stdout }: Seen): readonly number[] {
  return balancingRules(rulesIn(stdout)).map(probabilityOf);
}
