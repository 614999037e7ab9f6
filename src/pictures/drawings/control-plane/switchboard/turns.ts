// Lists the turns for a level in which the learner starts a Pod by running the controller manager, the scheduler and
// the kubelet one at a time. A turn is a period in which exactly one of the three runs.
import { trace, type TraceLine, viewFacts, type World } from "@workbook/engine";
import type { Component } from "./components.ts";

/** A component, with the name under which the trace, which is the simulation's log, records its starts and stops. */
interface TracedComponent {
  readonly name: Component;
  readonly actor: string;
}

/** Returns the component of each turn, from `start` until the Service `app` has a ready endpoint. */
export function listTurns(
  start: World,
  world: World,
  { app, node }: Readonly<Record<"app" | "node", string>>,
): readonly Component[] {
  const components: readonly TracedComponent[] = [
    // The trace names each controller separately, so one of them stands for the controller manager.
    { name: "kube-controller-manager", actor: "control-plane/replica-set-controller" },
    { name: "kube-scheduler", actor: "control-plane/kube-scheduler" },
    { name: "kubelet", actor: `${node}/kubelet` },
  ];
  const linesSinceStart = trace(world, start.simulation.trace?.line.id);
  const servedAt = linesSinceStart.find((line) => isReadyEndpoint(line, app))?.at ?? Infinity;
  const startsAndStops = linesSinceStart.filter(
    (line) => line.at <= servedAt && isStartOrStop(line) && components.some(({ actor }) => actor === line.actor),
  );
  const { stopped: stoppedAtStart } = viewFacts.relay(start, { app, node });
  const runsAt = ({ name, actor }: TracedComponent, time: number): boolean => {
    const latest = startsAndStops.findLast((line) => line.actor === actor && line.at <= time);
    return latest === undefined ? !stoppedAtStart.includes(name) : latest.reason === "ProcessStarted";
  };

  const turns: Component[] = [];
  for (const { at } of startsAndStops) {
    const running = components.filter((component) => runsAt(component, at));
    const alone = running.length === 1 ? running[0]?.name : undefined;
    // A component that runs twice in a row has had one turn.
    if (alone !== undefined && alone !== turns.at(-1)) turns.push(alone);
  }
  return turns;
}

function isStartOrStop({ reason }: TraceLine): boolean {
  return /^Process(Started|Stopped|Killed|Failed)$/.test(reason);
}

function isReadyEndpoint({ reason, facts }: TraceLine, service: string): boolean {
  return reason === "EndpointsWritten" && facts?.["service"] === service && Number(facts["ready"]) > 0;
}
