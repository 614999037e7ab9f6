import type { Fault, World } from "@workbook/engine";
import type { Drawn, Move, Play } from "../model/lab.ts";
import { objectsMatching } from "./conditions.ts";
import type { ClientSpec, FaultSpec, LabSpec } from "./spec.ts";

const SECOND = 1000;

/** The name of a fault, in schedule parameters and in stories. */
export function faultName(index: number): string {
  return `fault-${index + 1}`;
}

/** What happens after the answer is handed in. */
export function playOf(spec: LabSpec): Play {
  const { settleSeconds = 60, durationSeconds = 0, schedules = 5, traffic = [], faults = [] } = spec;
  const parameters = faults.flatMap(({ jitterSeconds }, index) =>
    jitterSeconds === undefined
      ? []
      : [[faultName(index), { from: 0, to: jitterSeconds * SECOND, step: 100, simplest: 0 }] as const],
  );
  // Checks are asked at every move, so a move without faults makes them look once a second.
  const isWatched = spec.checks.some(({ when = "end" }) => when !== "end");
  const looks = Array.from({ length: isWatched ? durationSeconds : 0 }, (_, second) => happening(second * SECOND, []));
  return {
    isWarm: () => false,
    warmUpMillis: settleSeconds * SECOND,
    idle: [],
    parameters: Object.fromEntries(parameters),
    moves: (drawn) =>
      [
        happening(0, traffic.map(clientOf)),
        ...faults.flatMap((fault, index) => movesOf(fault, faultName(index), startOf(fault, index, drawn))),
        ...looks,
      ].toSorted((one, other) => one.atMillis - other.atMillis),
    lengthMillis: () => durationSeconds * SECOND,
    schedules: parameters.length === 0 ? 1 : schedules,
  };
}

/** When the last fault of a schedule begins, in milliseconds after the start of the run. */
export function lastFaultAt({ faults = [] }: LabSpec, drawn: Drawn): number {
  return Math.max(0, ...faults.map((fault, index) => startOf(fault, index, drawn)));
}

function startOf({ atSeconds }: FaultSpec, index: number, drawn: Drawn): number {
  return atSeconds * SECOND + (drawn[faultName(index)] ?? 0);
}

function happening(atMillis: number, faults: readonly Fault[]): Move {
  return { atMillis, faults: () => faults };
}

function clientOf(spec: ClientSpec): Fault {
  const { name, service, namespace = "default", port, path = "/", node, requestsPerSecond = 10 } = spec;
  const client = { name, to: { service: `${namespace}/${service}` }, ratePerSecond: requestsPerSecond };
  const exchange = { kind: "http", port, path } as const;
  return { kind: "traffic", client: { ...client, exchange, ...(node === undefined ? {} : { node }) } };
}

function movesOf(spec: FaultSpec, told: string, atMillis: number): readonly Move[] {
  const { command, container, forSeconds } = spec;
  if (command !== undefined) return [{ atMillis, told, faults: () => [], commands: () => [command] }];
  if (container !== undefined) return [{ atMillis, told, faults: (world) => containerFault(world, container) }];
  const [fault, repair] = reversible(spec, told);
  const undone = forSeconds === undefined ? [] : [happening(atMillis + forSeconds * SECOND, [repair])];
  return [{ ...happening(atMillis, [fault]), told }, ...undone];
}

function containerFault(world: World, spec: NonNullable<FaultSpec["container"]>): readonly Fault[] {
  const { namespace = "default", change } = spec;
  return objectsMatching(world, "pods", spec)
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .slice(0, 1)
    .map(({ metadata }) => ({ kind: "container", namespace, pod: metadata.name ?? "", change }));
}

function reversible({ outside, cut, delay, crashNode = "" }: FaultSpec, id: string): readonly [Fault, repair: Fault] {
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
