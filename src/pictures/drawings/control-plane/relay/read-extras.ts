// Reads what the option `show` adds to the relay drawing.
import { exec, objectAt, type TraceLine, viewFacts, type World } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import type { RecordedRun } from "../../contract.ts";
import type { Manifest, NodePulse, NodeRoom } from "./model.ts";

/** A run without a change is played at an even speed, in this many beats. */
export const EVEN_BEATS = 12;

export function beatAt({ start, execution }: RecordedRun, at: number): number {
  const from = start.simulation.now;
  return (EVEN_BEATS * (at - from)) / (execution.world.simulation.now - from);
}

/** A node's CPUs, and what the scheduler's latest decision says about it. */
export function readRoom({ start, execution }: RecordedRun, node: string): NodeRoom {
  // No Pod has this label, so all of them count.
  const cpusIn = (world: World): Pick<NodeRoom, "total" | "taken"> => viewFacts.relay(world, { app: "", node }).cpus;
  const [decision] = viewFacts.scheduler(execution.world).decisions;
  const before = cpusIn(start);
  return {
    ...before,
    own: cpusIn(execution.world).taken - before.taken,
    isFiltered: decision?.refused.some((one) => one.node === node) === true,
    score: decision?.scored.find((one) => one.node === node)?.total,
  };
}

/** A heartbeat is a renewal of the node's Lease, which leaves no line in the trace. */
export function readPulse(run: RecordedRun, lines: readonly TraceLine[], node: string): NodePulse {
  const lease = { group: "coordination.k8s.io", plural: "leases", namespace: "kube-node-lease", name: node };
  const versionIn = (world: World | undefined): string | undefined =>
    world && objectAt(world, lease)?.metadata.resourceVersion;
  const renewed = keyframesOf(run.execution).filter(
    (world, index, all) => versionIn(world) !== versionIn(all[index - 1]),
  );
  const silent = lines.find(({ reason, object }) => reason === "NodeSilent" && object?.name === node);
  return {
    secondsPerBeat: (run.execution.world.simulation.now - run.start.simulation.now) / 1000 / EVEN_BEATS,
    renewals: renewed.map(({ simulation }) => beatAt(run, simulation.now)),
    notReadyFrom: silent && beatAt(run, silent.at),
  };
}

/** `stop` is the line of the trace with which a component stopped. */
export function readManifests({ start, execution }: RecordedRun, stop: TraceLine | undefined): readonly Manifest[] {
  const filesIn = (world: World): readonly string[] =>
    exec(world, "ssh control-plane ls /etc/kubernetes/manifests").stdout.split("\n").filter(Boolean);
  const stopped = stop && keyframesOf(execution).find(({ simulation }) => (simulation.trace?.line.id ?? 0) >= stop.id);
  const left = filesIn(stopped ?? start);
  return filesIn(start).map((name) => ({ name, isMoved: !left.includes(name) }));
}
