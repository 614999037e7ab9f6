// The recordings of the quizzes' runs: a data file for each question, with an entry for each of its variants.
import { faultyFileOf, type Item, type Quiz, referenceAnswerOf, runOf, variantsOf } from "@workbook/labs";
import { QUESTION_PLAYGROUND } from "../../runtime/protocol/playground.ts";
import type { RecordedQuestion } from "../../runtime/protocol/quiz-run.ts";
import type { Registry } from "../parts/registry.ts";
import { partsMentionedIn } from "../worker/manifest.ts";
import type { SimulatedFile } from "./fetched-files.ts";
import type { Simulation } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

export function questionFiles(quiz: Quiz, registry: Registry): readonly SimulatedFile[] {
  return quiz.items.flatMap((item) => {
    const runs = variantsOf(item).flatMap((variant) => runOf(quiz, variant) ?? []);
    if (runs.length === 0) return [];
    return {
      name: `run-${quiz.chapter}.${item.id}.json`,
      page: quiz.chapter,
      simulations: runs.map((run): Simulation => ({ kind: "question", run })),
      compute() {
        try {
          return recordQuestion(quiz, item, registry);
        } catch (error) {
          throw new Error(`labs/chapters/${quiz.chapter}/quiz.yaml: ${item.id}: ${String(error)}`, { cause: error });
        }
      },
    };
  });
}

function recordQuestion(quiz: Quiz, item: Item, registry: Registry): readonly RecordedQuestion[] {
  return variantsOf(item).flatMap((variant, index) => {
    const run = runOf(quiz, variant);
    if (run === undefined) return [];
    const recorded = resultOf({ kind: "question", run });
    const commands = recorded.evidence.transcript.flatMap((entry) => (entry.kind === "command" ? [entry.line] : []));
    return {
      ...recorded,
      facts: variant.facts ?? {},
      file: faultyFileOf(run),
      solution: run.task && referenceAnswerOf(run),
      cluster: { lab: `${QUESTION_PLAYGROUND}${quiz.chapter}/${item.id}/${index}`, files: run.files ?? {}, commands },
      run,
      parts: partsMentionedIn(run, registry, ["quiz"]),
    };
  });
}
