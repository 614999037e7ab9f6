import { expect, test } from "vitest";
import { nameFetchedFiles, type SimulatedFile } from "./fetched-files.ts";

const FIGURE: SimulatedFile = {
  name: "explorable-a.json",
  simulations: [{ kind: "figure", text: "id: a" }],
  inputs: "caption",
  compute: () => expect.unreachable("a name must not need a simulation"),
};

function pathsOf({ figure = {}, quiz = "question", code = "code" }) {
  const { files } = nameFetchedFiles(
    [
      { ...FIGURE, ...figure },
      { name: "quiz-a.json", data: quiz },
    ],
    code,
  );
  return files.map(({ path }) => path);
}

test.each([
  [{ figure: { inputs: "translation" } }, "explorable"],
  [{ figure: { simulations: [{ kind: "figure", text: "id: b" }] } }, "explorable"],
  [{ code: "new engine" }, "explorable"],
  [{ quiz: "new question" }, "quiz"],
])("%j renames only the file of the %s, which browsers cache for good", (change, kind) => {
  const renamed = pathsOf(change).filter((path) => !pathsOf({}).includes(path));
  expect(renamed).toEqual([expect.stringMatching(`^assets/data/${kind}-a\\.[0-9a-f]{8}\\.json$`)]);
});
