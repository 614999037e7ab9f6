// The example of a `checks.ts` in docs/guide/lab-reference.md.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { grade, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { buildLab } from "../../labs/format/build.ts";
import { parseLab } from "../../labs/format/parse.ts";
import { sentenceOf, wordsWith } from "../../labs/text/lookup.ts";
import { top } from "../structure/tree.ts";

test("the reference's three files grade a lab, with the messages that they state", async () => {
  const [, section] = readFileSync(`${top}/docs/guide/lab-reference.md`, "utf8").split("\n## Code\n");
  const blocks = [...section.matchAll(/^```\w+ title="(.*)"\n([^]*?)^```/gm)];
  const files = Object.fromEntries(blocks.map(([, name, text]) => [name, text]));
  const file = `${top}/.cache/reference-checks.ts`;
  mkdirSync(`${top}/.cache`, { recursive: true });
  writeFileSync(file, files["checks.ts"].replaceAll('"../../../', '"../labs/'));
  const source = {
    name: "queue",
    definition: files["lab.yaml"],
    text: files["text/en.yaml"],
    task: "# A\n\nB",
    start: {},
  };
  const parsed = parseLab(source, true);
  if ("problem" in parsed) throw new Error(parsed.problem.message);
  const solution = { files: {}, answers: {}, commands: [] };
  const lab = buildLab({ id: "a/queue", spec: parsed.spec, start: {}, solution }, (await import(file)).code);
  const prepared = prepare(lab);
  const words = wordsWith([{ lab, words: parsed.messages }]);
  const observed = (...commands: string[]) =>
    sentenceOf(lab.id, grade(lab, { ...solution, commands }, { prepared }).findings[0], words).observed;
  expect(observed()).toBe("no Pod has the label app=queue");
  expect(observed("kubectl create deployment queue --image=no-such-image")).toBe("the Pods are Pending");
  expect(observed("kubectl create deployment queue --image=nginx:1.27")).toBe("");
});
