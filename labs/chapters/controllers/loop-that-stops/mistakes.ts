import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { endingWith, solution } from "./solution.ts";
import { PROGRAM } from "./start.ts";

const { answered, edited } = triesOf(solution, "controller.ts");

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(
    answered("repairs", "the note's loop goes on to repair", { "after-return": "repairs" }),
    "after-return/repairs",
  ),
  wrong(answered("late", "it repairs at the next period", { "after-return": "late" }), "after-return/late"),
  wrong(
    edited("as-in-the-note", "leaves the loop as it is", () => PROGRAM),
    "replaces/ended",
  ),
  wrong(
    edited("twice", "calls reconcile twice", () => endingWith("reconcile();\nreconcile();\n")),
    "replaces/ended",
  ),
  wrong(
    edited("every-tenth", "looks ten times a second", () =>
      endingWith("while (true) {\n  reconcile();\n  sleep(100);\n}\n"),
    ),
    "no-busy-loop",
  ),
  wrong(
    edited("new-watch-each-time", "begins a new watch in each round, which tells of all Pods at once", () =>
      endingWith("while (true) {\n  reconcile();\n  api.next(api.watch(pods), 10000);\n}\n"),
    ),
    "no-busy-loop",
  ),
  wrong(
    edited("every-ten-minutes", "looks every ten minutes", () =>
      endingWith("while (true) {\n  reconcile();\n  sleep(600000);\n}\n"),
    ),
    "replaces",
  ),
  wrong(
    edited("every-half-minute", "watches Pods alone, and looks at the ConfigMap every half minute", (text) =>
      text.replace("10000", "30000"),
    ),
    "grows",
  ),
  wrong(
    edited("events-only", "replaces each Pod whose deletion it sees, and looks at nothing else", () =>
      endingWith(`reconcile();
const changes = api.watch(pods);
while (true) {
  const event = api.next(changes, 10000);
  if (event !== null && event.type === "DELETED") create(api.list(pods).map((pod) => pod.metadata.name));
}
`),
    ),
    "grows",
  ),
  wrong(
    edited("additions-only", "looks when a Pod is added or the ConfigMap changes, not when one is gone", () =>
      endingWith(`const changes = api.watch(pods);
let known = 0;
while (true) {
  const event = api.next(changes, 5000);
  const desired = Number(api.get(configMap).data.replicas);
  if (event?.type === "ADDED" || desired !== known) reconcile();
  known = desired;
}
`),
    ),
    "replaces",
  ),
  wrong(
    edited("never-fewer", "only ever adds Pods", (text) =>
      text.replace('      api.delete(pods + "/" + actual[0].metadata.name);\n', "      return;\n"),
    ),
    "shrinks",
  ),
  wrong(
    edited("knows-the-name", "deletes one Pod that it knows by name", (text) =>
      text.replace("actual[0].metadata.name", '"stray-4"'),
    ),
    "replaces/failed",
    "shrinks",
  ),
  wrong(
    edited("remembers", "reads the ConfigMap once", (text) =>
      text
        .replace("    const desired = Number(api.get(configMap).data.replicas);\n", "")
        .replace(
          "function reconcile() {\n",
          "const desired = Number(api.get(configMap).data.replicas);\nfunction reconcile() {\n",
        ),
    ),
    "grows",
  ),
  {
    id: "just-too-slow",
    says: "sleeps for 21 seconds between rounds",
    submission: {
      ...solution,
      files: {
        ...solution.files,
        "controller.ts": solution.files["controller.ts"]?.replace("api.next(changes, 10000)", "sleep(21000)") ?? "",
      },
    },
    refusedBy: "replaces",
    reason: "too-slow",
  },
];
