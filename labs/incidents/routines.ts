// Draws the harmless changes in the past of an incident. Released codes depend on every number here.
import { seededRandom } from "../model/fingerprint.ts";
import type { DataFiles } from "../templating/data-files.ts";
import { pick } from "../templating/variables.ts";
import { readApplication } from "./application.ts";
import { type CauseSpec, readCause, readDistraction } from "./catalog.ts";
import { isClusterWide } from "./change.ts";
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
  const conflicting = deliveredCauses(files, plan)?.flatMap(({ without = [] }) => without) ?? [];
  const candidates = readRoutines(files)
    .changes.slice(0, generation.routines)
    .filter((routine) => fitsRoles(routine, application.roles) && !conflicting.includes(routine.name))
    .filter(({ shapes }) => shapes?.includes(shapeNameOf(application)) ?? true)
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
  return withYoungObjects(drawn, candidates.filter(isIndependent), { seed, causes });
}

/**
 * Keeps the column AGE from pointing at the cause. These routines take the places of others, because a set-up has few
 * lines to spare.
 */
function withYoungObjects(
  drawn: DrawnRoutines,
  candidates: readonly RoutineSpec[],
  {
    seed,
    causes,
  }: {
    readonly seed: number;
    readonly causes: readonly CauseSpec[];
  },
): DrawnRoutines {
  const concerns = (cause: CauseSpec, part: string): boolean => cause.touches.includes(part);
  // A new Pod would expose a dormant cause that concerns the whole namespace, or would land where a cause does not expect it.
  const mayAddPod = causes.every(
    (cause) =>
      !concerns(cause, "control-plane") &&
      !(concerns(cause, "namespace") && (cause.isDormant === true || cause.exposedBy !== undefined)),
  );
  const isPlacementFixed = causes.some((cause) => concerns(cause, "nodes"));
  const [replica, workload, address] = YOUNG_OBJECTS.map((kind) => candidates.find(({ adds }) => adds === kind));
  const pods = mayAddPod && !isPlacementFixed ? [replica, workload].filter((routine) => routine !== undefined) : [];
  const young = [...pods, ...(address === undefined ? [] : [address])];
  // One of three is left out, so that no kind of young object is always harmless.
  const chosen = young.length === 3 ? young.toSpliced(seededRandom(`${seed}/young`) % 3, 1) : young;
  const mayFollow = ({ adds }: RoutineSpec): boolean =>
    drawn.after.length > 0 && (adds === "address" || !causes.some(isClusterWide));
  const replace = (others: readonly RoutineSpec[], added: readonly RoutineSpec[]): readonly RoutineSpec[] => [
    ...added,
    ...others.slice(added.length),
  ];
  return {
    ...drawn,
    before: replace(
      drawn.before,
      chosen.filter((routine) => !mayFollow(routine)),
    ),
    after: replace(drawn.after, chosen.filter(mayFollow)),
  };
}
