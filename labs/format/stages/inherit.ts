// Combines a stage's own files with what the stage before it has.
import { isBelow } from "../../model/project.ts";
import { omitUndefined } from "../omit-undefined.ts";
import type { LabSource } from "../source.ts";
import type { CheckSpec, DaySpec, LabSpec } from "../spec.ts";
import type { DefinedDay, StageDefinition } from "./stage-definition.ts";
import type { LabText } from "../text.ts";

export interface Inherited {
  readonly spec: LabSpec;
  readonly stage: StageDefinition;
  /** The files in `start/` of all stages so far. */
  readonly start: LabSource["start"];
}

/** The last part of a lab's id. */
export function nameOf({ name }: Pick<LabSource, "name">): string {
  return name.slice(name.lastIndexOf("/") + 1);
}

const NO_STAGE: Omit<StageDefinition, "project"> = {
  number: 0,
  directories: [],
  names: [],
  days: [],
  pictures: [],
  definedIn: {},
  fileSince: {},
  checkSince: {},
  retiredIn: {},
};

/** `own` is the stage's `lab.yaml`. A setting that it has replaces the earlier one whole. */
export function inherit(source: LabSource, own: LabSpec, previous: Inherited | undefined): Inherited {
  const name = nameOf(source);
  const { project = "", retires = [] } = own;
  const before = previous?.stage ?? { ...NO_STAGE, project };
  const number = before.number + 1;
  const checks = checksOf(name, own, previous?.spec.checks ?? []);
  const spec = { ...settingsOf(own, previous?.spec, checks), checks };
  const directories = spec.editable ?? [];
  const start = { ...previous?.start, ...source.start };
  const starters = Object.keys(start).filter((path) => isBelow(directories, path));
  const numbered = (keys: readonly string[], earlier: Readonly<Record<string, number>> = {}): typeof earlier =>
    Object.fromEntries(keys.map((key) => [key, Object.hasOwn(earlier, key) ? (earlier[key] ?? number) : number]));
  const ownDays = Object.entries({ [name]: topLevelDay(own), ...own.days }).map(([id, day]): DefinedDay => ({
    ...day,
    id,
    definedIn: name,
  }));
  const stage: StageDefinition = {
    project: before.project,
    number,
    directories,
    names: [...before.names, name],
    days: [...before.days.filter((day) => !ownDays.some(({ id }) => id === day.id)), ...ownDays],
    pictures: picturesOf(own, before.pictures),
    definedIn: { ...before.definedIn, ...Object.fromEntries(own.checks.map(({ id }) => [id, name])) },
    fileSince: numbered(starters, before.fileSince),
    checkSince: numbered(
      checks.map(({ id }) => id),
      before.checkSince,
    ),
    retiredIn: { ...before.retiredIn, ...numbered(retires) },
  };
  return { spec, stage, start };
}

export function topLevelDay({ faults, durationSeconds, schedules, parameters, whenPaged, cleanUp }: LabSpec): DaySpec {
  return omitUndefined({ faults, durationSeconds, schedules, parameters, whenPaged, cleanUp });
}

/** A picture replaces an earlier one with the same drawing, and takes over its checks. Trials add up, because each stage has its own. */
function picturesOf({ picture, checks }: LabSpec, earlier: StageDefinition["pictures"]): typeof earlier {
  if (typeof picture !== "object") return earlier;
  const replaced = earlier.find(({ view }) => view === picture.view && view !== "trials");
  // Trials have no time axis, so they leave the other days of their stage to the project's first picture.
  const drawn = checks.filter(({ day }) => picture.view !== "trials" || day === checks[0]?.day);
  const own = { ...picture, for: [...(replaced?.for ?? []), ...drawn.map(({ id }) => id)] };
  return replaced === undefined ? [...earlier, own] : earlier.with(earlier.indexOf(replaced), own);
}

/** An amended check keeps its place, and its day unless it names another. */
function checksOf(name: string, { checks, retires = [] }: LabSpec, earlier: readonly CheckSpec[]): LabSpec["checks"] {
  const kept = earlier
    .filter(({ id }) => !retires.includes(id))
    .map((check) => {
      const amended = checks.find(({ id }) => id === check.id);
      return amended === undefined ? check : { ...omitUndefined({ day: check.day }), ...amended };
    });
  const added = checks.filter((check) => !kept.some(({ id }) => id === check.id));
  return [...kept, ...added.map((check) => ({ day: name, ...check }))];
}

/** The fields that describe a stage's own run, and its place in the project. */
const OWN_RUN =
  "project continues checkpoint amends retires days faults durationSeconds schedules parameters whenPaged cleanUp";

function without(spec: Partial<LabSpec>, fields: string): Partial<LabSpec> {
  return Object.fromEntries(Object.entries(spec).filter(([field]) => !fields.split(" ").includes(field)));
}

/** What refers to checks adds up, less the references to checks that were retired. */
function settingsOf(own: LabSpec, earlier: LabSpec | undefined, checks: readonly CheckSpec[]): LabSpec {
  const isActive = (entry: string): boolean => checks.some(({ id }) => id === entry.split(":")[0]);
  const diagnoses = (earlier?.diagnoses ?? []).map((cause) => ({ ...cause, checks: cause.checks.filter(isActive) }));
  const prerequisites = Object.entries(earlier?.prerequisites ?? {})
    .filter(([check]) => isActive(check))
    .map(([check, needed]) => [check, needed.filter(isActive)] as const);
  const pictures = [...(own.replayPictures ?? []), ...(earlier?.replayPictures ?? [])];
  return {
    ...without(earlier ?? {}, "version claims"),
    ...without(own, OWN_RUN),
    answer: own.answer,
    checks,
    diagnoses: [...(own.diagnoses ?? []), ...diagnoses.filter((cause) => cause.checks.length > 0)],
    prerequisites: { ...Object.fromEntries(prerequisites), ...own.prerequisites },
    ...(pictures.length === 0 ? {} : { replayPictures: pictures }),
  };
}

/** The hints, the terms and the simplifications are the stage's own. */
export function inheritText(own: LabText, earlier: LabText | undefined, { checks }: LabSpec): LabText {
  const titles = Object.entries(earlier?.checks ?? {}).filter(([id]) => checks.some((check) => check.id === id));
  return {
    ...own,
    checks: { ...Object.fromEntries(titles), ...own.checks },
    messages: { ...earlier?.messages, ...own.messages },
    phrases: { ...earlier?.phrases, ...own.phrases },
    story: { ...earlier?.story, ...own.story },
  };
}
