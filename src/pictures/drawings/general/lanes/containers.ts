// Reads the lanes drawing for `show: containers`. It shows when each container of a deleted Pod gets SIGTERM, and when
// it exits.
import type { SampledRun } from "../../reading/samples.ts";
import type { Lane, LanesResult, LaneMark } from "./model.ts";
import { deletedPod, noLanes, windowOf } from "./termination.ts";

/** When one container was told to stop, and when it did. An event that never happened is at the end of the run. */
interface Stop {
  readonly name: string;
  readonly sigtermAt: number;
  readonly exitAt: number;
}

export function containerLanes(run: SampledRun): LanesResult {
  // A `life` is what has happened to one Pod during the run.
  const life = deletedPod(run);
  if (life === undefined) return noLanes(run);
  const { initContainers = [], containers } = life.pod.spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === "Always");
  const stops = [...sidecars, ...containers].map(({ name }) => findStop(run, name));
  // `isLocal` puts a mark's label directly above its own lane.
  const marks = stops.map(({ sigtermAt }, lane): LaneMark => ({ at: sigtermAt, text: "SIGTERM", lane, isLocal: true }));
  return {
    data: {
      window: windowOf(run, life.grace),
      lanes: stops.map((stop) => laneOf(stop, run.length)),
      marks: marks.filter(({ at }) => at < run.length),
    },
  };
}

function findStop({ lines, length }: SampledRun, name: string): Stop {
  const own = lines.filter(({ facts }) => facts?.["container"] === name);
  const sigterm = own.find(({ reason, facts }) => reason === "SignalSent" && facts?.["signal"] === "TERM");
  const exit = own.find(({ reason }) => reason === "ContainerExited");
  return {
    name,
    sigtermAt: sigterm?.at ?? length,
    exitAt: exit?.at ?? length,
  };
}

function laneOf({ name, sigtermAt, exitAt }: Stop, length: number): Lane {
  return {
    title: name,
    icon: "process",
    bars: [
      { from: 0, to: Math.min(sigtermAt, exitAt), tone: "good", text: { key: "running" } },
      { from: sigtermAt, to: exitAt, tone: "wait", text: { key: "shutdown" } },
      { from: exitAt, to: length, tone: "plain", isHollow: true, text: { key: "exited" } },
    ],
  };
}
