// A question's run is one scenario that gives its situation, its evidence, its key and a cluster to try things in.
import type { ClusterSettings, ConditionSpec, StepSpec } from "./spec.ts";
import type { Lab } from "../model/lab.ts";
import type { Values } from "../model/phrase.ts";
import { substitute } from "../scenario/placeholders.ts";

type ByName = Readonly<Record<string, string>>;
type Picture = Exclude<Lab["picture"], string | undefined>;

/** `labs/format/schema/schema-quiz-run.ts` describes the fields. */
export interface QuestionRun {
  readonly cluster?: ClusterSettings;
  readonly files?: ByName;
  readonly setup?: readonly StepSpec[];
  readonly given?: readonly StepSpec[];
  readonly steps?: readonly StepSpec[];
  readonly marks?: readonly string[] | ByName;
  readonly picture?: Picture;
  readonly givenPicture?: Picture;
  readonly task?: Task;
}

/** How the answer to a `command` or `fix` question is judged, with sample answers. Only a `fix` has a `file`. */
export interface Task {
  readonly file?: string;
  readonly apply?: readonly string[];
  readonly prints?: readonly string[];
  readonly omits?: readonly string[];
  readonly linesMax?: number;
  readonly sends?: readonly string[];
  readonly again?: SecondTrial;
  readonly conditions?: readonly ConditionSpec[];
  readonly limits?: readonly ConditionSpec[];
  readonly mayCreate?: readonly string[];
  readonly mayChange?: readonly string[];
  readonly mustKeep?: readonly string[];
  readonly mustSurvive?: readonly string[];
  readonly diagnoses?: ByName;
  readonly right: readonly Sample[];
  readonly wrong: readonly Sample[];
}

/** A command can print the right thing by chance, so it runs once more, in a cluster that hidden steps have changed. */
interface SecondTrial {
  readonly after: readonly StepSpec[];
  readonly prints: readonly string[];
  readonly omits?: readonly string[];
}

/** A command line, or the replacement for each of some texts in the faulty file. */
export type Sample = string | Readonly<Record<string, string | number | boolean>>;

/** The run of one variant of a question, with that variant's facts in place of the placeholders. */
export function runOf(
  { runs = {} }: { readonly runs?: Readonly<Record<string, QuestionRun>> },
  { id, facts = {} }: { readonly id: string; readonly facts?: Values },
): QuestionRun | undefined {
  const run = Object.hasOwn(runs, id) ? runs[id] : undefined;
  return run && substitute(run, facts);
}

export function hasSituation({ given, givenPicture, task }: QuestionRun): boolean {
  return (given ?? givenPicture ?? task?.file) !== undefined;
}

export function faultyFileOf({ files = {}, task }: QuestionRun): Readonly<Record<"path" | "text", string>> | undefined {
  return task?.file === undefined ? undefined : { path: task.file, text: files[task.file] ?? "" };
}

/** The text that a learner would hand in. */
export function answerOfSample(run: QuestionRun, sample: Sample): string {
  if (typeof sample === "string") return sample;
  return Object.entries(sample).reduce(
    (text, [before, after]) => text.replace(before, () => String(after)),
    faultyFileOf(run)?.text ?? "",
  );
}

/** The right answer that learners are shown. */
export function referenceAnswerOf(run: QuestionRun): string {
  return answerOfSample(run, run.task?.right[0] ?? "");
}
