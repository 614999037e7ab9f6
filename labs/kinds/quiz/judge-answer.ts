// Judges a typed command or a repaired file by what it does, with the labs' conditions and their limits on an answer.
import {
  editorOf,
  type NotSimulated,
  notSimulatedSince,
  omissionsSince,
  requestsSince,
  type World,
  writeFile,
} from "@workbook/engine";
import { gapsInLog, omissionsInLog, withLog } from "../../checks/step-log.ts";
import { isComplete } from "../../grading/complete-line.ts";
import { indirectOmissions, isUnusedRead, usedOmissions } from "../../grading/questions.ts";
import type { ExecutedCommand } from "../../model/lab.ts";
import { HOME } from "../../scenario/environment.ts";
import { mayLackOutput, verdictOfGap, withoutGapsOfSetup } from "./answer-gaps.ts";
import { findOutOfScope } from "./answer-scope.ts";
import { findBypassed } from "./bypass.ts";
import { type JudgedRun, judgeFollowUp } from "./follow-up.ts";
import { findMatch, linePatternOf, withMarks } from "./marks.ts";
import { judgeOnceSettled } from "./settle.ts";
import { findSideEffect } from "./side-effects.ts";
import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";
import { commandEntry, secondsBetween, stageQuestion, transcribe, type Transcribed } from "./transcribe.ts";
import { type Transcript, transcriptText } from "./transcript.ts";
import { findOutputProblem, gapsBehind, typeCommand, withoutOwnDefinitions } from "./typed-command.ts";
import type { AnswerVerdict, WrongAnswer } from "./verdict.ts";

export type { JudgedRun };

/** What an answer did, before it is compared with the right ones. */
interface Outcome extends JudgedRun {
  readonly gaps?: readonly NotSimulated[];
  /** The cluster before the answer, and directly after it. */
  readonly worlds?: readonly [World, World];
}

/** The cluster directly after the answer. */
interface Answered {
  readonly text: string;
  /** Those that are not in the trace of `world`. */
  readonly gaps: readonly NotSimulated[];
  readonly world: World;
  readonly transcript: Transcript;
  readonly ran: readonly ExecutedCommand[];
  readonly hasFailed: boolean;
  readonly problem: WrongAnswer["reason"] | undefined;
}

const ANSWER_LENGTH_MAX = 4000;
const SHOWN_LINES_MAX = 300;

export function judgeAnswer(run: QuestionRun, answer: string): JudgedRun {
  const text = faultyFileOf(run) === undefined ? commandLineOf(answer) : answer;
  const outcome = text === referenceAnswerOf(run) ? referenceOutcomeOf(run) : tryAnswer(run, text);
  const { execution, transcript } = outcome;
  const verdict = finalVerdictOf(run, text, outcome);
  if (verdict.kind !== "wrong") return { execution, transcript, verdict };
  const searched = `${text}\n${transcriptText(transcript)}`;
  const [explanation] =
    Object.entries(run.task?.diagnoses ?? {}).find(([, pattern]) => linePatternOf(pattern).test(searched)) ?? [];
  return {
    execution,
    transcript,
    verdict: explanation === undefined ? verdict : { ...verdict, explanation },
    shortfall: outcome.shortfall,
  };
}

/** A copied command may begin with its prompt. */
export function commandLineOf(answer: string): string {
  return answer.trim().replace(/^\$ /, "");
}

/** An answer may have failed or passed only because a part of it had no effect. The author vouches for the parts of the reference. */
function finalVerdictOf(run: QuestionRun, text: string, { verdict, gaps = [], worlds }: Outcome): AnswerVerdict {
  const bypassed = verdict.kind === "right" ? findBypassed(run, text) : undefined;
  if (bypassed !== undefined) return { kind: "wrong", reason: "bypassed", subject: bypassed };
  const isHarmless = (gap: NotSimulated): boolean =>
    (faultyFileOf(run) === undefined && isUnusedRead(gap, [text])) ||
    referenceOutcomeOf(run).gaps?.some(({ what }) => what === gap.what) === true;
  const gap = gaps.find((candidate) => verdict.kind !== "right" || !isHarmless(candidate));
  if (gap !== undefined) return verdictOfGap(gap);
  return (verdict.kind === "right" && worlds !== undefined ? sideEffectOf(run, worlds) : undefined) ?? verdict;
}

function sideEffectOf(run: QuestionRun, [start, answer]: readonly [World, World]): WrongAnswer | undefined {
  const reference = faultyFileOf(run) && referenceOutcomeOf(run).worlds?.[1];
  return reference === undefined || reference === answer
    ? undefined
    : findSideEffect(run, { start, answer, reference });
}

const referenceOutcomes = new Map<string, Outcome>();

/** The answers to one question come one after another, so one cached outcome is enough. */
function referenceOutcomeOf(run: QuestionRun): Outcome {
  const key = JSON.stringify(run);
  const outcome = referenceOutcomes.get(key) ?? tryAnswer(run, referenceAnswerOf(run));
  referenceOutcomes.clear();
  referenceOutcomes.set(key, outcome);
  return outcome;
}

function tryAnswer(run: QuestionRun, text: string): Outcome {
  const start = stageQuestion(run).execution.world;
  const isFix = faultyFileOf(run) !== undefined;
  const reason = reasonNotToRun(run, start, text);
  if (reason !== undefined) return { ...transcribe(start), verdict: { kind: "unjudged", reason } };
  const answered = isFix ? answerWithFile(run, start, text) : answerWithCommand(run, start, text);
  if (answered.world.shell?.inside !== undefined)
    return { ...transcribe(start), verdict: { kind: "unjudged", reason: "interactive" } };
  // The log has the copies of the cluster in which conditions ran their commands.
  const { value: outcome, log } = withLog(() => judgeOutcome(run, start, answered));
  const { execution, transcript } = outcome;
  const gaps = [...notSimulatedSince(start, execution.world), ...answered.gaps, ...gapsInLog(log)];
  if (mayLackOutput(outcome.verdict)) {
    const later = [...omissionsSince(answered.world, execution.world), ...omissionsInLog(log)];
    gaps.push(...usedOmissions(omissionsSince(start, answered.world)), ...indirectOmissions(later));
  }
  // A drawing shows the command too, because it may take as long as its effect.
  const frames = [{ kind: "command", line: text, world: answered.world } as const, ...execution.frames];
  const hasSkippedSteps = run.steps !== undefined && execution.frames.length === 0;
  return {
    ...outcome,
    execution: isFix || hasSkippedSteps ? execution : { ...execution, start, frames },
    transcript: transcript.map(shorten),
    worlds: [start, answered.world],
    gaps: withoutGapsOfSetup(gaps, start, isFix ? "" : text),
  };
}

function reasonNotToRun(
  run: QuestionRun,
  start: World,
  text: string,
): Extract<AnswerVerdict, { readonly kind: "unjudged" }>["reason"] | undefined {
  const faulty = faultyFileOf(run)?.text;
  if (text.length > ANSWER_LENGTH_MAX + (faulty?.length ?? 0)) return "too-long";
  if (faulty !== undefined) return text.trim() === faulty.trim() ? "unchanged" : undefined;
  if (text === "" || !isComplete(text)) return "incomplete";
  return /\b(?:edit|vim?|nano)\b/.test(text) && editorOf(start, text) !== undefined ? "interactive" : undefined;
}

function answerWithCommand(run: QuestionRun, start: World, line: string): Answered {
  const typed = typeCommand(start, line);
  const { world, stdout, stderr, exitCode } = typed;
  const transcript = [commandEntry(line, typed, secondsBetween(start, world))];
  const problem = findOutputProblem(run, typed);
  const matches = (run.task?.prints ?? []).flatMap((pattern) => findMatch(transcript, pattern) ?? []);
  return {
    text: line,
    gaps: gapsBehind(problem, run, typed),
    world: withoutOwnDefinitions(run, typed),
    transcript: problem === undefined ? withMarks(transcript, matches) : transcript,
    ran: [{ line, stdout, stderr, exitCode, requests: requestsSince(start, world) }],
    hasFailed: exitCode !== 0 && stderr !== "",
    problem,
  };
}

function answerWithFile(run: QuestionRun, start: World, text: string): Answered {
  const { execution, transcript, isRefused } = applyFile(run, start, text);
  return {
    text,
    gaps: [],
    world: execution.world,
    transcript,
    ran: [],
    hasFailed: isRefused,
    problem: isRefused ? "error" : undefined,
  };
}

export function applyFile(
  { task }: QuestionRun,
  world: World,
  text: string,
): Transcribed & { readonly isRefused: boolean } {
  const { file: path = "", apply = [`kubectl apply -f ${path}`] } = task ?? {};
  // The text is written directly, because a step would treat parts of it as placeholders.
  const applied = transcribe(writeFile(world, HOME + path, text), apply);
  return { ...applied, isRefused: applied.execution.results.some(({ exitCode }) => exitCode !== 0) };
}

function judgeOutcome(run: QuestionRun, start: World, answered: Answered): Outcome {
  const { world, hasFailed, problem } = answered;
  const atOnce = (verdict: WrongAnswer): Outcome => ({
    ...transcribe(world),
    transcript: answered.transcript,
    verdict,
  });
  const violation = problem === "error" ? undefined : findOutOfScope(run, [start, world]);
  if (violation !== undefined) return atOnce(violation);
  if (problem !== undefined) return atOnce({ kind: "wrong", reason: hasFailed ? "error" : problem });
  const first = judgeFollowUp(run, world, answered.ran);
  const outcome = (first.verdict.kind === "right" ? undefined : judgeOnceSettled(run, start, answered)) ?? first;
  if (outcome.verdict.kind !== "right" && hasFailed) return atOnce({ kind: "wrong", reason: "error" });
  return { ...outcome, transcript: [...answered.transcript, ...outcome.transcript] };
}

export function shorten(entry: Transcript[number]): Transcript[number] {
  if (entry.kind !== "command" || entry.output.length <= SHOWN_LINES_MAX) return entry;
  return { ...entry, output: [...entry.output.slice(0, SHOWN_LINES_MAX), "…"] };
}
