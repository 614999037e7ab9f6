// Finds the container and probe events of Pods in a trace, and the Pods of an app in a world.
import { objectsIn, type TraceLine, type World } from "@workbook/engine";

/** The kubelet's decision to kill a container because of a probe. */
export interface ProbeKill {
  readonly line: TraceLine;
  readonly pod: string;
  readonly probe: "liveness" | "startup";
}

/** Source: test/parity/data/kubelet/12-liveness-failing: "Container c failed liveness probe, will be restarted". */
const KILLED_BY = /failed (liveness|startup) probe/;

/** Every kill because of a probe, of Pods whose name starts with `prefix`. */
export function killsIn(lines: readonly TraceLine[], prefix = ""): readonly ProbeKill[] {
  return lines.flatMap((line) => {
    if (line.reason !== "Killing" || !isAboutPod(line, prefix)) return [];
    const probe = KILLED_BY.exec(String(line.facts?.["message"] ?? ""))?.[1];
    return probe === "liveness" || probe === "startup" ? [{ line, pod: line.object?.name ?? "", probe }] : [];
  });
}

/** Every start of a container, of Pods whose name starts with `prefix`. */
export function startsIn(lines: readonly TraceLine[], prefix = ""): readonly TraceLine[] {
  return lines.filter((line) => line.reason === "Started" && isAboutPod(line, prefix));
}

/** Every change in the result of one kind of probe. */
export function probeResultChangesIn(lines: readonly TraceLine[], probe: string, prefix = ""): readonly TraceLine[] {
  return lines.filter(
    (line) => line.reason === "ProbeResultChanged" && line.facts?.["probe"] === probe && isAboutPod(line, prefix),
  );
}

/**
 * Whether a probe's command could not be started. Source: kubelet, prober.go: "probe errored and resulted in unknown
 * state".
 */
export function hasProbeError(lines: readonly TraceLine[], prefix = ""): boolean {
  return lines.some(
    (line) =>
      line.reason === "Unhealthy" &&
      isAboutPod(line, prefix) &&
      String(line.facts?.["message"]).includes("probe errored"),
  );
}

/** The error of the failed probe that led to a kill. */
export function probeErrorOf(lines: readonly TraceLine[], { line: kill, pod, probe }: ProbeKill): string {
  const errors = lines
    .filter((line) => line.reason === "Unhealthy" && line.at <= kill.at && isAboutPod(line, pod))
    .map(({ facts }) => String(facts?.["message"]));
  return errors.findLast((error) => error.toLowerCase().startsWith(probe))?.trim() ?? "";
}

function isAboutPod(line: TraceLine, prefix: string): boolean {
  return line.object?.kind === "Pod" && line.object.name.startsWith(prefix);
}

interface Pod {
  readonly metadata: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly status?: {
    readonly containerStatuses?: readonly {
      readonly restartCount?: number;
      readonly ready?: boolean;
      readonly state?: { readonly running?: unknown };
    }[];
  };
}

/** The Pods of an app that are not being deleted, by name. */
export function podsOf(world: World, app: string): readonly Pod[] {
  const pods = objectsIn(world, { plural: "pods", namespace: "default" }) as readonly Pod[];
  return pods.filter((pod) => pod.metadata.labels?.["app"] === app && pod.metadata.deletionTimestamp === undefined);
}

export function podNamesOf(world: World, app: string): readonly string[] {
  return podsOf(world, app).map((pod) => pod.metadata.name ?? "");
}

/** Whether `count` Pods of the app run their container. */
export function areRunning(world: World, app: string, count: number): boolean {
  const running = podsOf(world, app).filter((pod) => pod.status?.containerStatuses?.[0]?.state?.running !== undefined);
  return running.length === count;
}

/** Whether `count` Pods of the app are ready. */
export function areReady(world: World, app: string, count: number): boolean {
  return countReadyPods(world, app) === count;
}

export function countReadyPods(world: World, app: string): number {
  return podsOf(world, app).filter((pod) => pod.status?.containerStatuses?.[0]?.ready === true).length;
}
