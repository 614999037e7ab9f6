// Draws the harmless changes in the past of an incident. Released codes depend on every number here.
import { seededRandom } from "../../model/fingerprint.ts";
import type { DataFiles } from "../../templating/data-files.ts";
import { pick } from "../../templating/variables.ts";
import { readApplication } from "./application.ts";
import { type CauseSpec, readCause, readDistraction } from "./catalog.ts";
import { isClusterWide } from "./change.ts";
import { isDiscreet, isRevised } from "./generation.ts";
import { areDisjoint, fitsRoles, type IncidentPlan } from "./plan.ts";
import { readRoutines, type RoutineSpec, YOUNG_OBJECTS } from "./routine-catalog.ts";
import { shapeNameOf } from "./shape.ts";
import { deliveredCauses } from "./team/delivery.ts";

export interface DrawnRoutines {
  /** Days or hours ago, before any cause. */
  readonly old: readonly RoutineSpec[];
  /** Hours or minutes ago, while a cause may be dormant. */
  readonly later: readonly RoutineSpec[];
  /** In the last minutes, before the symptom begins. */
  readonly before: readonly RoutineSpec[];
  /** While the symptom lasts. */
  readonly after: readonly RoutineSpec[];
}

/** The seed chooses one count for each period. Sometimes the cause really is among the latest changes, as in life. */
const COUNTS: Readonly<Record<keyof DrawnRoutines, readonly number[]>> = {
  old: [2],
  later: [1, 2, 3],
  before: [0, 1, 2, 3],
  after: [1, 3, 5, 5, 6, 6, 6, 7, 7, 7],
};

/** A rollout costs as much as five other changes. */
const ROLLOUTS = { old: 1, later: 0, before: 1, after: 1 };

export function drawRoutines(files: DataFiles, plan: IncidentPlan): DrawnRoutines {
  const { seed, generation } = plan;
  const application = readApplication(files, plan.application);
  const causes = plan.causes.map((file) => readCause(files, file));
  const others = [...causes, ...plan.distractions.map((file) => readDistraction(files, file))];
  const rank = ({ name }: RoutineSpec): number => seededRandom(`${seed}/routine/${name}`);
  const giveaways = isDiscreet(generation) ? causes.flatMap(({ giveaway }) => giveaway ?? []) : [];
  const conflicting = new Set(
    [...(deliveredCauses(files, plan) ?? []), ...giveaways].flatMap(({ without = [] }) => without),
  );
  const candidates = readRoutines(files)
    .changes.slice(0, generation.routines)
    .filter((routine) => fitsRoles(routine, application.roles) && !conflicting.has(routine.name))
    .filter(({ shapes }) => shapes?.includes(shapeNameOf(application)) ?? true)
    .map((routine) => (isRevised(generation) ? withRevision(routine) : routine))
    .toSorted((a, b) => rank(a) - rank(b));
  let unused = candidates.filter(({ adds }) => adds === undefined);
  const isIndependent = (routine: RoutineSpec): boolean => others.every((other) => areDisjoint(routine, other));
  const take = (period: keyof DrawnRoutines, mayRollOut: (routine: RoutineSpec) => boolean): readonly RoutineSpec[] => {
    const rollouts = unused.filter((routine) => routine.rollsOut === true && mayRollOut(routine));
    const allowed = rollouts.slice(0, ROLLOUTS[period]);
    const fitting = unused.filter((routine) => (routine.rollsOut ? allowed.includes(routine) : isIndependent(routine)));
    const count = pick(COUNTS[period], `${seed}/routines/${period}`) ?? 0;
    // Every application has a rollout history.
    const taken = [...new Set([...(period === "old" ? allowed : []), ...fitting])].slice(0, count);
    unused = unused.filter((routine) => !taken.includes(routine));
    return taken;
  };
  // A rollout moves Pods, and a cause that concerns nodes relies on where they are.
  const keepsPlacement = causes.some(({ touches }) => touches.includes("nodes"));
  const mayRollOutLater = (routine: RoutineSpec): boolean =>
    routine.installs === undefined && isIndependent(routine) && !causes.some(isClusterWide);
  const old = take("old", (routine) => !keepsPlacement || isIndependent(routine));
  const after = causes.some(({ stopsChanges }) => stopsChanges) ? [] : take("after", mayRollOutLater);
  const drawn = { old, after, later: take("later", mayRollOutLater), before: take("before", mayRollOutLater) };
  const numbers = new Set(plan.causes.flatMap(({ number }, index) => [number, causes[index]?.basedOn]));
  const isTwin = ({ resembles = [] }: RoutineSpec): boolean => resembles.some((number) => numbers.has(number));
  const independent = candidates.filter(isIndependent);
  const [replica, workload, address, rule, aged] = YOUNG_OBJECTS.map((kind) => {
    const ofKind = independent.filter(({ adds }) => adds === kind);
    return ofKind.find(isTwin) ?? ofKind[0];
  });
  const draw = { seed, causes, isTwin };
  const young = withYoungObjects(drawn, [replica, workload, address], draw);
  return withAgedPod(withRule(young, rule, draw), aged, draw);
}

function withRevision(routine: RoutineSpec): RoutineSpec {
  return { ...routine, variables: { ...routine.variables, ...routine.revised } };
}

interface Draw {
  readonly seed: number;
  readonly causes: readonly CauseSpec[];
  /** Whether a routine leaves the same kind of object as one of the causes. */
  readonly isTwin: (routine: RoutineSpec) => boolean;
}

function isLongAgo({ isDormant, exposedBy }: CauseSpec): boolean {
  return isDormant === true || exposedBy !== undefined;
}

/**
 * Keeps the column AGE from pointing at the cause. These routines take the places of others, because a set-up has few
 * lines to spare.
 */
function withYoungObjects(
  drawn: DrawnRoutines,
  candidates: readonly (RoutineSpec | undefined)[],
  { seed, causes, isTwin }: Draw,
): DrawnRoutines {
  const concerns = (cause: CauseSpec, part: string): boolean => cause.touches.includes(part);
  // A new Pod would expose a dormant cause that concerns the whole namespace, or would land where a cause does not expect it.
  const mayAddPod = causes.every(
    (cause) =>
      !concerns(cause, "control-plane") &&
      !concerns(cause, "nodes") &&
      !(concerns(cause, "namespace") && isLongAgo(cause)),
  );
  const young = candidates
    .filter((routine) => routine !== undefined)
    .filter(({ adds }) => mayAddPod || adds === "address");
  // One of three is left out, so that no kind of young object is always harmless.
  const omitted =
    young.length === 3
      ? pick(
          young.filter((routine) => !isTwin(routine)),
          `${seed}/young`,
        )
      : undefined;
  const chosen = young.filter((routine) => routine !== omitted);
  const mayFollow = ({ adds }: RoutineSpec): boolean =>
    drawn.after.length > 0 && (adds === "address" || !causes.some(isClusterWide));
  return {
    ...drawn,
    before: replace(
      drawn.before,
      chosen.filter((routine) => !mayFollow(routine)),
    ),
    after: replace(drawn.after, chosen.filter(mayFollow)),
  };
}

/** A twin is about as old as its cause. Half of the other incidents get a rule too, of either age. */
function withRule(drawn: DrawnRoutines, rule: RoutineSpec | undefined, { seed, causes, isTwin }: Draw): DrawnRoutines {
  if (rule === undefined) return drawn;
  const twinPeriod = causes.some(isLongAgo) ? "later" : "before";
  const period = isTwin(rule) ? twinPeriod : pick(["later", "before", undefined, undefined] as const, `${seed}/rule`);
  return period === undefined ? drawn : { ...drawn, [period]: replace(drawn[period], [rule]) };
}

/** It is the first of the later changes, and so exposes no dormant cause. */
function withAgedPod(drawn: DrawnRoutines, aged: RoutineSpec | undefined, { seed, isTwin }: Draw): DrawnRoutines {
  if (aged === undefined || (!isTwin(aged) && seededRandom(`${seed}/aged`) % 2 === 0)) return drawn;
  return { ...drawn, old: drawn.old.slice(0, -1), later: [aged, ...drawn.later] };
}

/** Adds routines in place of those that leave no young object. */
function replace(routines: readonly RoutineSpec[], added: readonly RoutineSpec[]): readonly RoutineSpec[] {
  const plain = routines.filter(({ adds }) => adds === undefined);
  return [...added, ...routines.filter((routine) => !plain.slice(0, added.length).includes(routine))];
}
