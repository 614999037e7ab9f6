import { type NotSimulated, notSimulatedSince, type World } from "@workbook/engine";
import { simplestOf } from "./draw.ts";
import { shortened } from "./notes.ts";
import { outcomeOf, type Outcomes } from "./outcome.ts";
import type { Given } from "./schedule.ts";
import { quietened, stage, starterOf } from "./stage.ts";

const GAPS_MAX = 10;

/** The gaps in the simulation that an answer has met, without those that the untouched lab meets too. */
export function gapsOf(given: Given, start: World, outcomes: Outcomes): readonly NotSimulated[] {
  const met = [...notSimulatedSince(start, given.before), ...[...outcomes.values()].flatMap((one) => one.notSimulated)];
  if (met.length === 0) return [];
  const own = ownGaps.get(start) ?? new Set(gapsOfUntouchedLab(given, start).map(keyOf));
  ownGaps.set(start, own);
  const gaps = met
    .filter((gap) => !own.has(keyOf(gap)))
    .map((gap) => ({ ...gap, command: shortened(gap.command), what: shortened(gap.what) }));
  return [...new Map(gaps.map((gap) => [JSON.stringify(gap), gap])).values()].slice(-GAPS_MAX);
}

const ownGaps = new WeakMap<World, ReadonlySet<string>>();

/** Those of its set-up, starter files, faults and checks. */
function gapsOfUntouchedLab({ lab, truth }: Given, start: World): readonly NotSimulated[] {
  const submission = starterOf(lab);
  const { world, ran, refusal } = stage(lab, submission, start);
  const given = { lab, submission, start, before: quietened(lab, world), truth, ran };
  const inRun = refusal === undefined ? outcomeOf(given, simplestOf(lab), new Map()).notSimulated : [];
  return [...notSimulatedSince(undefined, world), ...inRun];
}

/** `command` is left out because it may be a Pod's generated name, but only it tells unknown images apart. */
function keyOf({ command, what }: NotSimulated): string {
  return command.startsWith("image: ") ? command : what;
}
