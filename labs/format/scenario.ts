import type { Fault, World } from "@workbook/engine";
import type { Drawn, Play, Move } from "../model/lab.ts";
import type { LabCode } from "../model/lab-code.ts";
import { resolveStep } from "./names.ts";
import type { ClientSpec, FaultSpec, LabSpec } from "./spec.ts";
import { objectsMatching, evaluateOrThrow, variablesFor } from "./variables.ts";
import { omitUndefined } from "./omit-undefined.ts";

const SECOND = 1000;

/** Builds the scenario that runs after the answer is applied: its traffic, faults, duration and schedules. */
export function scenarioOf(spec: LabSpec, code: LabCode): Play {
  const { settleSeconds = 0, durationSeconds = 0, schedules = 5, idle = [], traffic = [], faults = [] } = spec;
  const jitters = faults.flatMap(({ id = "", jitterSeconds }) =>
    jitterSeconds === undefined ? [] : [[id, { from: 0, to: jitterSeconds * SECOND, step: 100, simplest: 0 }] as const],
  );
  const parameters = { ...spec.parameters, ...Object.fromEntries(jitters) };
  // Checks are evaluated at every move, so an empty move each second lets them watch the whole run.
  const isWatched = spec.checks.some(({ when = "end" }) => when !== "end");
  const checkpoints = Array.from({ length: isWatched ? durationSeconds : 0 }, (_, second) =>
    faultsAt(second * SECOND, []),
  );
  return {
    isWarm: code.isSettled ?? ((world) => isSettled(spec, world)),
    warmUpMillis: settleSeconds * SECOND,
    idle,
    parameters,
    moves: (drawn, world) => {
      const codeMoves = code.faults?.(drawn, world) ?? [];
      const specMoves = [
        ...(traffic.length === 0 ? [] : [faultsAt(0, traffic.map(clientOf))]),
        ...(spec.customers ?? []).map(({ atSeconds = 0, ...customers }) =>
          faultsAt(atSeconds * SECOND, [{ kind: "shop-customers", customers }]),
        ),
        ...faults.flatMap((fault) => movesOf(fault, startMillisOf(fault, drawn))),
        ...checkpoints,
      ];
      return specMoves.length === 0
        ? codeMoves
        : [...specMoves, ...codeMoves].toSorted((one, other) => one.atMillis - other.atMillis);
    },
    lengthMillis: code.durationMillis ?? (() => durationSeconds * SECOND),
    schedules: Object.keys(parameters).length === 0 ? 1 : schedules,
  };
}

function isSettled({ settledWhen, settleSeconds = 0 }: LabSpec, world: World): boolean {
  if (settledWhen === undefined) return settleSeconds === 0;
  return evaluateOrThrow(settledWhen, variablesFor(settledWhen, { world })) === true;
}

/** When the last fault of a schedule begins, in milliseconds after the start of the run. */
export function lastFaultAt({ faults = [] }: LabSpec, drawn: Drawn): number {
  return Math.max(0, ...faults.map((fault) => startMillisOf(fault, drawn)));
}

function startMillisOf({ id = "", atSeconds }: FaultSpec, drawn: Drawn): number {
  return atSeconds * SECOND + (drawn[id] ?? 0);
}

function faultsAt(atMillis: number, faults: readonly Fault[]): Move {
  return { atMillis, steps: [{ faults }] };
}

function clientOf(spec: ClientSpec): Fault {
  const { name, service, namespace = "default", port, path = "/", node, requestsPerSecond = 10 } = spec;
  const client = { name, to: { service: `${namespace}/${service}` }, ratePerSecond: requestsPerSecond };
  const exchange = { kind: "http", port, path } as const;
  const timeoutMillis = spec.timeoutSeconds && spec.timeoutSeconds * SECOND;
  const optional = omitUndefined({ node, timeoutMillis, isPooled: spec.keepAlive });
  return { kind: "traffic", client: { ...client, exchange, ...optional } };
}

function movesOf(spec: FaultSpec, atMillis: number): readonly Move[] {
  const { id, steps, container, forSeconds } = spec;
  const move = { atMillis, ...omitUndefined({ told: id }) };
  if (steps !== undefined)
    return [{ ...move, steps: [({ world }) => steps.map((step) => resolveStep(step, { start: world, world }))] }];
  if (container !== undefined) return [{ ...move, steps: [({ world }) => containerFault(world, container)] }];
  const [fault, repair] = faultAndRepair(spec, id ?? JSON.stringify(spec));
  const repairMoves = forSeconds === undefined ? [] : [faultsAt(atMillis + forSeconds * SECOND, [repair])];
  return [{ ...move, steps: [fault] }, ...repairMoves];
}

function containerFault(world: World, spec: NonNullable<FaultSpec["container"]>): readonly Fault[] {
  const { namespace = "default", change } = spec;
  return objectsMatching(world, "pods", spec)
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .slice(0, 1)
    .map(({ metadata }) => ({ kind: "container", namespace, pod: metadata.name ?? "", change }));
}

function faultAndRepair(
  { outside, cut, delay, crashNode = "" }: FaultSpec,
  id: string,
): readonly [Fault, repair: Fault] {
  const heal: Fault = { kind: "heal", id };
  if (cut !== undefined) return [{ kind: "cut", id, ...cut }, heal];
  if (delay !== undefined)
    return [{ kind: "slow", id, from: delay.from, to: delay.to, delayMillis: delay.millis }, heal];
  if (outside !== undefined) {
    const broken: Fault = { kind: "outside", ...outside };
    return [broken, { ...broken, condition: "up" }];
  }
  return [
    { kind: "crash-host", host: crashNode },
    { kind: "boot-host", host: crashNode },
  ];
}
