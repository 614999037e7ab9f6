import { notSimulatedSince } from "@workbook/engine";
import { applyFile, judgeAnswer } from "./judge-answer.ts";
import { findInOrder, findMatch, withMarks } from "./marks.ts";
import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";
import { quizRunText } from "./text/catalog.ts";
import { stageQuestion, transcribe, type Transcribed } from "./transcribe.ts";
import { transcriptText } from "./transcript.ts";

export interface PlayedQuestion {
  readonly situation: Transcribed;
  readonly evidence: Transcribed;
  /** The answer that the run gave: what it observed, or else the ids of the marks that matched, in the order of their lines. */
  readonly found?: readonly string[];
  /** What the last of a list of marks matched. */
  readonly lastMarked?: string | undefined;
}

/** Throws a `RangeError` with the run's output if that does not show what its author says. */
export function playQuestion(run: QuestionRun): PlayedQuestion {
  const situation = situationOf(run);
  if (run.task !== undefined) return { situation, evidence: playReference(run) };
  const { execution, transcript } = transcribe(situation.execution.world, run.steps);
  const [gap] = notSimulatedSince(situation.execution.start, execution.world);
  if (gap !== undefined) throw new RangeError(quizRunText.notSimulated({ command: gap.command, what: gap.what }));
  const marked = markEvidence({ execution, transcript }, run.marks);
  const mark = execution.frames.findLast((frame) => frame.kind === "mark")?.mark;
  return { situation, ...marked, ...(mark?.kind === "observed" && { found: [mark.value].flat().map(String) }) };
}

/** The situation of a `fix` ends with what the faulty file does. */
export function situationOf(run: QuestionRun): Transcribed {
  const given = stageQuestion(run);
  const file = faultyFileOf(run);
  if (file === undefined) return given;
  const applied = applyFile(run, given.execution.world, file.text);
  if (applied.isRefused) return { ...applied, transcript: [...given.transcript, ...applied.transcript] };
  const { execution, transcript } = transcribe(applied.execution.world, run.steps);
  const symptom = transcript.slice(transcript.findIndex(({ kind }) => kind !== "wait"));
  return { execution, transcript: [...given.transcript, ...symptom] };
}

function playReference(run: QuestionRun): Transcribed {
  const { verdict, ...evidence } = judgeAnswer(run, referenceAnswerOf(run));
  if (verdict.kind === "right") return evidence;
  const reason = `${verdict.reason} ${verdict.subject ?? ""}`.trim();
  throw new RangeError(`${quizRunText.referenceRefused({ reason })}\n${transcriptText(evidence.transcript)}`);
}

function markEvidence(
  { execution, transcript }: Transcribed,
  marks: QuestionRun["marks"] = [],
): Omit<PlayedQuestion, "situation"> {
  const patterns = Object.values(marks);
  const refuse = (pattern: string): never => {
    throw new RangeError(`${quizRunText.noMatch({ pattern })}\n${transcriptText(transcript)}`);
  };
  if (Array.isArray(marks)) {
    const matches = findInOrder(transcript, patterns);
    const missing = patterns[matches.length];
    if (missing !== undefined) refuse(missing);
    return { evidence: { execution, transcript: withMarks(transcript, matches) }, lastMarked: matches.at(-1)?.text };
  }
  const matches = Object.entries(marks)
    .flatMap(([id, pattern]) => {
      const match = findMatch(transcript, pattern);
      return match === undefined ? [] : [{ id, ...match }];
    })
    .toSorted((one, other) => one.entry - other.entry || one.firstLine - other.firstLine);
  if (matches.length === 0) refuse(patterns.join(" | "));
  return { evidence: { execution, transcript: withMarks(transcript, matches) }, found: matches.map(({ id }) => id) };
}
