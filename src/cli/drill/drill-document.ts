import { ENGINE_VERSION } from "@workbook/engine";
import {
  type Acceptance,
  acceptanceOf,
  assumedIn,
  type Assumptions,
  assumptionsOf,
  combinedPatch,
  type DrillId,
  type DrillNote,
  type DrillOutcome,
  type DrillRefusal,
  type DrillReport,
  type DrillResult,
  type DrillSentence,
  drillSentence,
  drillTextIn,
  type DrillWorkload,
  unmatchedIn,
} from "@workbook/labs";
import { translation } from "../language.ts";
import { EXIT } from "../terminal.ts";

/** The one result from which every reporter of a drill is made. Fields may be added, but never changed or removed. */
export interface DrillDocument {
  readonly schema: "workbook.drill/v1";
  readonly engine: string;
  /** Whether everything was tried and passed. An accepted failure makes it false, but leaves `exitCode` at 0. */
  readonly passed: boolean;
  readonly exitCode: number;
  /** Absent if the input was refused. */
  readonly assumptions?: Assumptions;
  /** What holds for every result. */
  readonly notices: readonly string[];
  readonly workloads: readonly ReportedWorkload[];
  readonly drills: readonly ReportedDrill[];
  readonly contradictions: readonly ReportedNote[];
  readonly warnings: readonly ReportedNote[];
  /** The ids of the objects that are assumed to exist. */
  readonly assumed: readonly string[];
  readonly standIns: readonly ReportedNote[];
  readonly skipped: readonly ReportedNote[];
  readonly untried: readonly ReportedNote[];
  /** The annotations and the entries of baselines that accept nothing. */
  readonly unmatched: readonly ReportedAcceptance[];
  readonly invalid: readonly ReportedProblem[];
}

export interface ReportedAcceptance extends Omit<Acceptance, "origin"> {
  readonly file: string;
  readonly line?: number | undefined;
}

export interface ReportedWorkload extends DrillWorkload {
  /** The patches of all its drills together. */
  readonly patch?: string;
}

export interface ReportedDrill extends ReportedOutcome {
  readonly id: DrillId;
  readonly workload: string;
  readonly file: string;
  readonly line?: number;
  readonly expected: string;
  readonly assumptions: readonly string[];
  readonly causes: readonly { readonly id: string; readonly message: string; readonly chapter: string }[];
  readonly patch?: { readonly text: string; readonly changes: readonly string[]; readonly after: ReportedOutcome };
  readonly noPatch?: string;
  readonly accepted?: ReportedAcceptance;
}

interface ReportedOutcome extends Pick<DrillOutcome, "status" | "passed" | "lostSeconds" | "isStillLosing"> {
  readonly observed: string;
  readonly runs: { readonly count: number; readonly passed: number };
  /** The timings of the run that `observed` describes. */
  readonly timings?: Readonly<Record<string, number>>;
}

export interface ReportedNote extends ReportedProblem {
  readonly subject: string;
  /** The id of the message. */
  readonly reason: string;
  readonly accepted?: ReportedAcceptance;
}

interface ReportedProblem {
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly message: string;
}

/** In the current language. */
export function sayDrill(sentence: DrillSentence): string {
  return drillSentence(sentence, drillTextIn(translation()));
}

export function drillDocumentOf(report: DrillReport | DrillRefusal): DrillDocument {
  const head = { schema: "workbook.drill/v1", engine: ENGINE_VERSION } as const;
  if ("problems" in report) {
    const invalid = report.problems.map((problem) => ({ ...problem, message: sayDrill(problem.message) }));
    return {
      ...head,
      passed: false,
      exitCode: EXIT.invalid,
      notices: [],
      workloads: [],
      drills: [],
      contradictions: [],
      warnings: [],
      assumed: [],
      standIns: [],
      skipped: [],
      untried: [],
      unmatched: [],
      invalid,
    };
  }
  const acceptedFor = (item: DrillResult | DrillNote): { readonly accepted?: ReportedAcceptance } => {
    const entry = acceptanceOf(report.acceptances, item);
    return entry === undefined ? {} : { accepted: reportedAcceptance(entry) };
  };
  const resultsOf = ({ id }: DrillWorkload): readonly DrillResult[] =>
    report.drills.filter(({ workload }) => workload === id);
  return {
    ...head,
    passed: report.passed,
    exitCode: exitCodeOf(report),
    assumptions: report.assumptions,
    notices: [
      sayDrill({ id: "disclaimer" }),
      sayDrill({ id: "assumedCluster" }),
      sayDrill({ id: report.assumptions.keepAlive === true ? "assumedKeptConnections" : "assumedNewConnections" }),
    ],
    workloads: report.workloads.map((workload) => {
      const patch = combinedPatch(resultsOf(workload));
      return patch === "" ? workload : { ...workload, patch };
    }),
    drills: report.workloads.flatMap((workload) =>
      resultsOf(workload).map((result) => ({ ...reportedDrill(result, workload), ...acceptedFor(result) })),
    ),
    contradictions: report.contradictions.map((note) => ({ ...reportedNote(note), ...acceptedFor(note) })),
    warnings: report.warnings.map(reportedNote),
    assumed: assumedIn(report),
    standIns: report.standIns.map(reportedNote),
    skipped: report.skipped.map(reportedNote),
    untried: report.untried.map((note) => ({ ...reportedNote(note), ...acceptedFor(note) })),
    unmatched: unmatchedIn(report, report.drills).map(reportedAcceptance),
    invalid: [],
  };
}

export function exitCodeOf({ drills, contradictions, untried, skipped, acceptances }: DrillReport): number {
  if (drills.some(({ observed }) => observed.id === "limitReached")) return EXIT.engineFailed;
  if (contradictions.some((item) => acceptanceOf(acceptances, item) === undefined)) return EXIT.answerFails;
  const shortfalls = [...untried, ...drills.filter(({ passed }) => !passed)];
  const isAccepted = shortfalls.every((item) => acceptanceOf(acceptances, item) !== undefined);
  if (drills.some(({ status }) => status !== "untried")) return isAccepted ? EXIT.passed : EXIT.answerFails;
  return isAccepted && skipped.some(({ message }) => message.id === "skippedOnlyMetrics") ? EXIT.passed : EXIT.invalid;
}

function reportedAcceptance({ origin: { file, line }, ...entry }: Acceptance): ReportedAcceptance {
  return { ...entry, file, line };
}

function reportedDrill(result: DrillResult, workload: DrillWorkload): ReportedDrill {
  const { id, causes, patch, noPatch } = result;
  return {
    id,
    workload: workload.id,
    ...reportedOutcome(result),
    expected: sayDrill({ id: `passes ${id}` }),
    ...workload.origin,
    assumptions: assumptionsOf(workload).map(sayDrill),
    causes: causes.map((cause) => ({ ...cause, message: sayDrill(cause.message) })),
    ...(patch && {
      patch: {
        text: patch.text,
        changes: [...patch.changes, ...(patch.caveats ?? [])].map(sayDrill),
        after: reportedOutcome(patch.after),
      },
    }),
    ...(noPatch && { noPatch: sayDrill(noPatch) }),
  };
}

function reportedOutcome(outcome: DrillOutcome): ReportedOutcome {
  const { passed, status, observed, lostSeconds, isStillLosing, runs, replay } = outcome;
  return {
    passed,
    status,
    observed: sayDrill(observed),
    ...(lostSeconds !== undefined && { lostSeconds }),
    ...(isStillLosing && { isStillLosing }),
    runs: { count: runs.length, passed: runs.filter((run) => run.passed).length },
    ...(replay && { timings: replay.drawn }),
  };
}

function reportedNote({ subject, message, origin }: DrillNote): ReportedNote {
  return { subject, reason: message.id, message: sayDrill(message), ...origin };
}
