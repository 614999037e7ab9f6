// Reads pairs.yaml, so that the recorder and the test use the same answers.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { starterOf } from "../../../labs/grading/stage.ts";
import type { Lab, Submission } from "../../../labs/model/lab.ts";
import { HARDENED } from "../../drill/applications.ts";
import { loadLab } from "../../labs/load.ts";
import { isFixtureLab, loadFixtureLab } from "./fixture-labs.ts";

export interface Pair {
  readonly group: "drill" | "labs";
  readonly fault: string;
  readonly answer: string;
  readonly lab: Lab | undefined;
  readonly submission: Submission;
  /** Of the files and commands. A run of an answer that has since changed no longer counts. */
  readonly digest: string;
  readonly difference: string | undefined;
}

interface Entry {
  readonly replace?: readonly [pattern: string, replacement: string];
  readonly difference?: string;
}

type Entries = Record<Pair["group"], Record<string, Record<string, Entry>>>;

const DRILLED: Submission = { files: { "web.yaml": HARDENED }, commands: [], answers: {} };

export function pairsOf(group: Pair["group"]): readonly Pair[] {
  const entries = parse(readFileSync(`${import.meta.dirname}/pairs.yaml`, "utf8")) as Entries;
  return Object.entries(entries[group]).flatMap(([fault, answers]) => {
    const load = isFixtureLab(fault) ? loadFixtureLab : loadLab;
    const loaded = group === "labs" ? load(fault) : undefined;
    return Object.entries(answers).map(([answer, { replace, difference }]) => {
      const base = loaded === undefined ? DRILLED : answerOf(loaded, replace === undefined ? answer : "reference");
      const submission = replace === undefined ? base : replacedIn(base, replace);
      const hash = createHash("sha256").update(JSON.stringify([submission.files, submission.commands]));
      return { group, fault, answer, lab: loaded?.lab, submission, digest: hash.digest("hex").slice(0, 8), difference };
    });
  });
}

export function isRunOf(pair: Pair, run: Pick<Pair, "fault" | "answer" | "digest">): boolean {
  return run.fault === pair.fault && run.answer === pair.answer && run.digest === pair.digest;
}

function answerOf({ lab, cases }: ReturnType<typeof loadLab>, name: string): Submission {
  if (name === "reference") return lab.solution;
  if (name === "starter") return { ...starterOf(lab), answers: lab.solution.answers };
  const found = [...cases.alternatives, ...cases.mistakes].find(({ id }) => id === name);
  if (found === undefined) throw new Error(`pairs.yaml: ${lab.id} has no case ${name}.`);
  return found.submission;
}

function replacedIn(base: Submission, [pattern, replacement]: Required<Entry>["replace"]): Submission {
  const files = Object.entries(base.files);
  const expression = new RegExp(pattern, "g");
  if (files.every(([, text]) => text.search(expression) < 0))
    throw new Error(`pairs.yaml: ${pattern} matches nothing.`);
  return {
    ...base,
    files: Object.fromEntries(files.map(([path, text]) => [path, text.replace(expression, replacement)])),
  };
}
