import { type NotSimulated, notSimulatedSince } from "@workbook/engine";
import type { Drawn, Judgement } from "../model/lab.ts";
import { type Decision, decisionOf } from "./decision.ts";
import { type Given, type Run, runSchedule } from "./schedule.ts";

/** What a grade keeps of a schedule. */
export interface Outcome {
  /** In the order of the lab's checks. */
  readonly judgements: readonly Judgement[];
  /** For each check that failed. */
  readonly decisions: readonly (Decision | undefined)[];
  /** How many events the engine carried out for it. */
  readonly events: number;
  /** A text that is another one when anything went otherwise. */
  readonly print: string;
  /** The gaps that were met during the schedule, and in the steps of the failed checks. */
  readonly notSimulated: readonly NotSimulated[];
}

/** How schedules came out, by what was drawn for them: most labs have fewer different ones than a grade plays. */
export type Outcomes = Map<string, Outcome>;

/** How the schedule comes out. One that was played before is not played again. */
export function outcomeOf(given: Given, drawn: Drawn, known: Outcomes): Outcome {
  const name = JSON.stringify(drawn);
  const outcome = known.get(name) ?? keptOf(runSchedule(given, drawn));
  known.set(name, outcome);
  return outcome;
}

function keptOf(run: Run): Outcome {
  const { judgements, events, evidence } = run;
  const decisions = judgements.map((_, index) => decisionOf(run, index));
  const reached = new Set([evidence.world, ...decisions.flatMap((decision) => decision?.steps?.at(-1)?.world ?? [])]);
  const notSimulated = [...reached].flatMap((world) => notSimulatedSince(evidence.before, world));
  return { judgements, decisions, events, print: printOf(run), notSimulated };
}

function printOf({ drawn, judgements, evidence }: Run): string {
  const { steps, sent, now } = evidence.world.simulation;
  const lines = evidence.lines.map((line) => `${line.at}${line.reason}`).join();
  return JSON.stringify([drawn, judgements, steps, sent, now]) + lines;
}
