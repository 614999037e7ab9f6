import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { COUNTS, SCORE, solution } from "./solution.ts";

const { edited } = triesOf(solution, "zone-spread.ts");

/** Other right answers. */
export const alternatives: readonly Variant[] = [
  edited(
    "share",
    "a share in place of a difference",
    () => COUNTS + SCORE.replace("Math.max(0, 100 - counts[zoneOf(node)])", "100 / (1 + counts[zoneOf(node)])"),
  ),
  edited(
    "emptiest-only",
    "all points for the emptiest zone that is left, none for the others",
    () =>
      COUNTS.replace(
        "return counts;",
        "return { counts, least: Math.min(...left.map((node) => counts[zoneOf(node)])) };",
      ) +
      SCORE.replace("counts)", "{ counts, least })").replace(
        "Math.max(0, 100 - counts[zoneOf(node)])",
        "counts[zoneOf(node)] === least ? 100 : 0",
      ),
  ),
  edited(
    "all-handed-on",
    "hands all nodes on, and counts for each node",
    () => `function preScore(pod, left, all) {
  return all;
}
function score(pod, { node }, all) {
  const zone = "topology.kubernetes.io/zone";
  let points = 100;
  for (const other of all) {
    if (other.node.metadata.labels[zone] !== node.metadata.labels[zone]) continue;
    for (const one of other.pods) if (one.metadata.labels?.app === pod.metadata.labels.app) points -= 1;
  }
  return points;
}
`,
  ),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = [
  ...sameAnswers(solution).filter(({ id }) => id !== "number-as-text" && id !== "spaced-number"),
  edited("comment", "a comment", (text) => `// mine\n${text}`),
  edited("exported", "exported functions", (text) => text.replaceAll("\nfunction ", "\nexport function ")),
  edited("typed", "with types", (text) =>
    text.replace("(pod, node, counts)", "(pod: Pod, node: NodeInfo, counts: Counts): number"),
  ),
  edited(
    "welcoming-filter",
    "a filter that refuses nobody",
    (text) => `${text}\nfunction filter() {\n  return undefined;\n}\n`,
  ),
];
