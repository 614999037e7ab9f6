// What the real nodes run for a level. It comes from the level's own files, and from its entry in plays/SERIES.yaml.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { casesOf, hashText, type Lab, labOf, starterOf, type Submission } from "@workbook/labs";
import { parse } from "yaml";
import { forEachCase } from "../../../labs/format/each.ts";
import type { ConditionSpec } from "../../../labs/format/spec.ts";
import { mapStrings } from "../../../labs/model/map-strings.ts";
import { movesOf } from "./moves.ts";
import { clusterCommands } from "./topology.ts";

/** What a level's own files do not say. */
export interface Play {
  /** The name of a wrong answer in its `cases.yaml`. */
  readonly wrong: string;
  /** Whether a verdict depends on how fast the machine is. Such a level runs its own traffic and faults. */
  readonly isTimed?: boolean;
  /** The answers that get a new cluster. The others follow the previous one, as a learner's do. */
  readonly startsOver?: readonly Role[];
  /** Command lines that undo the previous answer, which is quicker than a new cluster. */
  readonly undo?: readonly string[];
  /** Command lines around the set-up, such as those that note a value for a check. */
  readonly before?: readonly string[];
  readonly after?: readonly string[];
  /** The time between an answer and its checks, in place of the level's own. */
  readonly seconds?: number;
  /** Command lines that run in that time, in place of the level's traffic and faults. */
  readonly during?: readonly string[];
  /** Each replaces a text in the set-up, the answers and the checks. Without `text`, it describes another field. */
  readonly substitutions?: readonly { readonly text?: string; readonly with?: string; readonly because: string }[];
  /** For each of the level's `reads` that a check uses, a pattern for what the answer must have printed. */
  readonly reads?: Readonly<Record<string, string>>;
  /** The conditions of the checks that are code, or that read the simulation's trace. An empty list omits the check. */
  readonly checks?: Readonly<Record<string, readonly Condition[]>>;
}

export interface Condition extends ConditionSpec {
  /** A pattern for the answer's transcript, in which a command follows `$ `, and a failure ends with `[exit CODE]`. */
  readonly printed?: string;
  /** A CEL expression over the measures that scenario.ts prints. */
  readonly measured?: string;
}

export type Role = "starter" | "wrong" | "reference";

export interface Answer {
  /** As in the level's `verdicts.txt`. */
  readonly name: string;
  readonly startsOver: boolean;
  readonly files: Readonly<Record<string, string>>;
  readonly lines: readonly string[];
}

export interface Script {
  readonly cluster: readonly string[];
  readonly files: Readonly<Record<string, string>>;
  readonly setUp: readonly string[];
  readonly undo: readonly string[];
  readonly answers: readonly Answer[];
  readonly during: readonly string[];
  readonly checks: Readonly<Record<string, readonly Condition[]>>;
}

const PLAYS = join(import.meta.dirname, "plays");

export function readPlays(): ReadonlyMap<string, Play> {
  return new Map(
    readdirSync(PLAYS).flatMap((file) => {
      const plays = parse(readFileSync(join(PLAYS, file), "utf8"), { merge: true }) as Record<string, Play>;
      return Object.entries(plays).map(([name, play]) => [`${file.replace(".yaml", "")}/${name}`, play] as const);
    }),
  );
}

export function scriptOf(id: string, play: Play): Script {
  const lab = labOf(id);
  if (lab === undefined) throw new Error(`There is no level ${id}.`);
  const { before = [], after = [], undo = [], substitutions = [] } = play;
  const script = {
    files: Object.fromEntries(lab.files.map(({ path, text }) => [path, text])),
    setUp: [...before, ...[...lab.setUp, ...(lab.standing ?? [])].map(withPauses), "settle", ...after],
    undo,
    answers: answersOf(lab, play),
    during: play.during ?? scenarioOf(lab, play),
    checks: checksOf(lab, play),
  };
  const substituted = substitutions.reduce((current, { text, with: other = "" }) => {
    if (text === undefined) return current;
    const next = mapStrings(current, (one) => one.replaceAll(text, () => other));
    if (JSON.stringify(next) === JSON.stringify(current)) throw new Error(`${id} does not contain "${text}".`);
    return next;
  }, script);
  return { cluster: clusterCommands(lab.cluster, JSON.stringify(script)), ...substituted };
}

export function digestOf(script: Script): string {
  return hashText(JSON.stringify(script));
}

function scenarioOf(lab: Lab, { isTimed, seconds }: Play): readonly string[] {
  const warmUp = lab.play.warmUpMillis / 1000;
  const length = lab.play.lengthMillis({}) / 1000;
  if (isTimed !== true) return [`pause ${seconds ?? warmUp + length}`];
  const moves = JSON.stringify(movesOf(lab)).replaceAll("'", String.raw`'\''`);
  return [`sleep ${warmUp}`, `scenario '${moves}' ${length}`];
}

function answersOf(lab: Lab, { wrong, startsOver = [] }: Play): readonly Answer[] {
  const mistake = casesOf(lab).mistakes.find(({ id }) => id === wrong);
  if (mistake === undefined) throw new Error(`${lab.id}/cases.yaml has no wrong answer "${wrong}".`);
  const answer = (role: Role, name: string, { files, commands }: Submission): Answer => ({
    name,
    startsOver: role === "starter" || startsOver.includes(role),
    files,
    lines: lab.takesCommands === true || commands.length > 0 ? commands : lab.handIn.map(withPauses),
  });
  return [
    answer("starter", "starter", starterOf(lab)),
    answer("wrong", `case ${wrong}`, mistake.submission),
    answer("reference", "reference", lab.solution),
  ];
}

/** A scope check compares the simulation's objects with the level's rules, so nothing real corresponds to it. */
function checksOf(lab: Lab, { checks = {}, reads = {} }: Play): Script["checks"] {
  const observed = lab.checks.filter(({ id, isScope }) => isScope !== true && checks[id]?.length !== 0);
  return Object.fromEntries(
    observed.map(({ id, conditions }) => {
      const real = checks[id] ?? (conditions as readonly Condition[] | undefined);
      if (real === undefined) throw new Error(`${lab.id}: the check ${id} is code, so its play needs conditions.`);
      const withReads = real.map((one) => (one.read === undefined ? one : { ...one, printed: reads[one.read] }));
      return [id, withReads.flatMap(forEachCase)];
    }),
  );
}

/** A level's own waits are made for Pods that start at once. A learner's are left alone. */
function withPauses(line: string): string {
  return line.startsWith("ssh ") ? line : line.replaceAll(/(?<=^|; )sleep(?= \d+(?:;|$))/g, "pause");
}
