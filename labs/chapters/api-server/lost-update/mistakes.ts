import type { Mistake, Variant } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { RETRY, signing, solution } from "./solution.ts";
import { writer } from "./start.ts";

const { answered } = triesOf(solution);

/** The reference, whose program of that name looks at its work in a place that is none. */
function stumbling(name: "left" | "right"): Mistake {
  const path = `${name}.ts`;
  const text = `${solution.files[path] ?? ""}api.get(path + "s");\n`;
  const submission = { ...solution, files: { ...solution.files, [path]: text } };
  return wrong({ id: `${name}-stumbles`, says: `${path} signs all, and ends with an error`, submission }, name);
}

function signed(id: string, says: string, sign: string): Variant {
  return { id, says, submission: { ...solution, files: signing(sign) } };
}

const FOR_BOTH = `const data = {};
for (const name of ["left", "right"]) for (let number = 1; number <= 5; number++) data[name + "-" + number] = "signed";
api.patch("/api/v1/namespaces/default/configmaps/board", { data }, "merge");
`;

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(answered("refused", "a PUT without a version is refused", { unversioned: "refused" }), "unversioned/refused"),
  wrong(answered("merges", "a PUT merges", { unversioned: "merges" }), "unversioned/merges"),
  wrong(
    {
      id: "as-given",
      says: "leaves both as they are",
      submission: { ...solution, files: { "left.ts": writer("left"), "right.ts": writer("right") } },
    },
    "nothing-lost",
  ),
  wrong(
    {
      id: "one-of-two",
      says: "repairs one of the two",
      submission: { ...solution, files: { ...solution.files, "right.ts": writer("right") } },
    },
    "nothing-lost",
  ),
  wrong(
    signed(
      "no-retry",
      "sends the version, and does not try again",
      `function sign(key) {
  const board = api.get(path);
  api.update(path, { ...board, data: { ...board.data, [key]: "signed" } });
}
`,
    ),
    "left",
  ),
  wrong(
    signed("gives-up", "takes a conflict for an answer", RETRY.replace("attempt <= 50", "attempt <= 1")),
    "nothing-lost",
  ),
  wrong(
    signed(
      "whole-patch",
      "patches with everything that it read",
      `function sign(key) {
  const board = api.get(path);
  api.patch(path, [{ op: "replace", path: "/data", value: { ...board.data, [key]: "signed" } }], "json");
}
`,
    ),
    "nothing-lost",
  ),
  wrong(
    signed(
      "one-manager",
      "applies one line after another under the same name",
      `function sign(key) {
  api.apply(path, { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "board" }, data: { [key]: "signed" } }, { fieldManager: "me", force: true });
}
`,
    ),
    "nothing-lost/given-up",
    "nothing-lost",
  ),
  wrong(
    signed(
      "only-mine",
      "writes its own key and nothing else",
      `function sign(key) {
  const board = api.get(path);
  delete board.metadata.resourceVersion;
  api.update(path, { ...board, data: { [key]: "signed" } });
}
`,
    ),
    "title-kept",
  ),
  wrong(
    signed(
      "only-signatures",
      "writes all signatures and nothing else",
      RETRY.replace(
        "...board.data",
        '...Object.fromEntries(Object.entries(board.data).filter(([, value]) => value === "signed"))',
      ),
    ),
    "title-kept",
  ),
  wrong(
    {
      id: "one-for-both",
      says: "right.ts waits until left.ts is over, and signs for both",
      submission: {
        ...solution,
        files: { "left.ts": "console.log('nothing to do');\n", "right.ts": `sleep(2000);\n${FOR_BOTH}` },
      },
    },
    "own-hand",
  ),
  wrong(
    {
      id: "signs-along",
      says: "both sign well, and right.ts signs for left as well",
      submission: {
        ...solution,
        files: { ...solution.files, "right.ts": `${solution.files["right.ts"] ?? ""}\n${FOR_BOTH}` },
      },
    },
    "own-hand",
  ),
  wrong(
    {
      id: "slept",
      says: "right.ts sleeps until left.ts is over, and writes without a version",
      submission: { ...solution, files: { "left.ts": writer("left"), "right.ts": `sleep(3000);\n${writer("right")}` } },
    },
    "nothing-lost",
  ),
  stumbling("left"),
  stumbling("right"),
  {
    id: "too-slow",
    says: "finishes after 16 seconds",
    submission: {
      ...solution,
      files: { ...solution.files, "left.ts": `${solution.files["left.ts"] ?? ""}sleep(16000);\n` },
    },
    refusedBy: "left",
    reason: "left",
  },
];
