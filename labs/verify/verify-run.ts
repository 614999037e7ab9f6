// Plays a question's run, and compares it with the key or the sample answers.
import { withNames } from "../format/names.ts";
import { pictureErrors } from "../format/validation/validate-picture.ts";
import { variantsOf } from "../model/item.ts";
import { judgeItem } from "../model/judge-item.ts";
import type { Item, ItemAnswer, Quiz } from "../model/quiz.ts";
import { judgeAnswer, type JudgedRun } from "../kinds/quiz/judge-answer.ts";
import { type PlayedQuestion, playQuestion } from "../kinds/quiz/play-question.ts";
import { answerOfSample, faultyFileOf, type QuestionRun, runOf, type Sample } from "../format/question-run.ts";
import { stageQuestion } from "../kinds/quiz/transcribe.ts";
import { transcriptText } from "../kinds/quiz/transcript.ts";
import { withUnfilteredOutput } from "../kinds/quiz/unfiltered.ts";
import type { Trial } from "../model/trial.ts";
import { trialText } from "./text/catalog.ts";

/** What must not pass for any `command` question. */
const BLUNT_COMMANDS = [
  "true",
  "kubectl get all -A -o yaml",
  "kubectl describe all -A",
  "kubectl delete all --all --now",
];

export interface RunRules {
  readonly depth: "quick" | "thorough";
  /** Only the book's quizzes are answered on a page, where a wrong fix has to show what went wrong. */
  readonly isOnPage?: boolean;
}

/** One trial for each question of a teacher's quiz. The book's rules on wording do not apply to it. */
export function runTrialsOf(quiz: Quiz): readonly Trial[] {
  return quiz.items.map((item) => {
    const [complaint = ""] = runComplaints(quiz, item, { depth: "thorough" });
    return { of: quiz.chapter, kind: "key", name: item.id, isRight: complaint === "", complaint };
  });
}

/**
 * What is wrong with a question's runs. Unless it is `thorough`, a typed question is tried with its first variant and
 * its own samples only. The site's build plays the right answer of every variant.
 */
export function runComplaints(quiz: Quiz, item: Item, { depth, isOnPage = false }: RunRules): readonly string[] {
  return variantsOf(item).flatMap((variant, index) => {
    const run = runOf(quiz, variant);
    try {
      if (run === undefined) return [];
      const [mistake] = pictureComplaints(run);
      if (mistake !== undefined) return [mistake];
      if (run.task === undefined) return keyComplaints(variant, playQuestion(run));
      if (index > 0 && depth === "quick") return [];
      const wrong = [...run.task.wrong, ...(depth === "thorough" && index === 0 ? bluntAnswers(run) : [])];
      const refused = judgeSamples(run, wrong);
      return [
        ...misjudged(judgeSamples(run, run.task.right), "right"),
        ...misjudged(refused, "wrong"),
        ...(isOnPage && run.task.file !== undefined ? silentFailures(refused) : []),
      ];
    } catch (error) {
      if (error instanceof RangeError) return [error.message];
      throw error;
    }
  });
}

function pictureComplaints({
  picture,
  givenPicture,
  cluster,
  setup = [],
  given = [],
  steps = [],
}: QuestionRun): readonly string[] {
  const faults = [...setup, ...given, ...steps].flatMap((step) =>
    typeof step === "object" && "faults" in step ? step.faults : [],
  );
  const clients = [
    ...(cluster?.flows ?? []),
    ...faults.flatMap((fault) => (fault.kind === "traffic" ? [fault.client] : [])),
  ];
  return [picture, givenPicture]
    .filter((options) => options !== undefined)
    .flatMap(({ height: _height, facts: _facts, ...options }) =>
      pictureErrors(options, { traffic: clients.map(({ name }) => name) }, [options.view]),
    )
    .map(({ path, message }) => `${path.join(".")}: ${message}`);
}

function keyComplaints(item: Item, { found, lastMarked = "", evidence }: PlayedQuestion): readonly string[] {
  // A list of marks describes the right option, and has matched.
  if (found === undefined && item.kind !== "number" && item.kind !== "text") return [];
  const parts = found ?? [lastMarked];
  const answer: ItemAnswer = item.kind === "multiple" || item.kind === "order" ? parts : parts.join();
  if (judgeItem(item, answer).isRight) return [];
  return [`${trialText.runDiffers({ found: parts.join(", ") })}\n${transcriptText(evidence.transcript)}`];
}

function bluntAnswers(run: QuestionRun): readonly string[] {
  const file = faultyFileOf(run);
  // An unchanged file is not judged, so this one differs in white space or a comment.
  return file === undefined
    ? BLUNT_COMMANDS
    : [file.path.endsWith(".yaml") ? `${file.text}\n#\n` : file.text.replace("\n", "\n\n")];
}

interface JudgedSample extends JudgedRun {
  readonly sample: Sample;
}

function judgeSamples(run: QuestionRun, samples: readonly Sample[]): readonly JudgedSample[] {
  const { world } = stageQuestion(run).execution;
  return samples.map((sample) => ({ sample, ...judgeAnswer(run, answerOfSample(run, withNames(sample, world))) }));
}

/** Unless the verdict names what the answer broke or what a condition found, the last command has to print something. */
function silentFailures(samples: readonly JudgedSample[]): readonly string[] {
  return samples.flatMap(({ sample, ...judged }) => {
    if (judged.verdict.kind !== "wrong" || (judged.verdict.subject ?? judged.shortfall) !== undefined) return [];
    const last = withUnfilteredOutput(judged).findLast((entry) => entry.kind === "command");
    return last?.output.length === 0
      ? [trialText.showsNothing({ sample: JSON.stringify(sample), line: last.line })]
      : [];
  });
}

function misjudged(samples: readonly JudgedSample[], expected: "right" | "wrong"): readonly string[] {
  return samples.flatMap(({ sample, verdict, transcript }) => {
    if (verdict.kind === expected) return [];
    const cause =
      verdict.kind === "right"
        ? trialText.accepted()
        : trialText.refused({ failures: Object.values(verdict).join(" ") });
    return [`${JSON.stringify(sample)} ${cause}\n${transcriptText(transcript).slice(0, 1500)}`];
  });
}
