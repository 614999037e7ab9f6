// Measures a Pod's default timings and limits by running the simulation, without reading the engine's constants.
import { advance, boot, exec, inject, request, workers } from "@workbook/engine";
import type { Node } from "../../engine/api/generated/types.ts";
import type { World } from "../../engine/foundations/kernel/world.ts";
import {
  api,
  deletePod,
  events,
  oneNode,
  podOf,
  run,
  shell,
  signals,
  type Spec,
  withPod,
} from "../parity/kubelet/one-node.ts";

/** Returns the gaps between lines that begin with a time in seconds. */
function gapsOf(lines: readonly string[]): readonly number[] {
  const times = lines.map((line) => Math.round(Number(line.split(" ")[0])));
  return times.slice(1).map((at, index) => at - (times[index] ?? 0));
}

/** Runs a Pod for a minute with this liveness probe, after the API server has applied its defaults. */
function runWithProbe(probe: Spec, script = "sleep 7200"): World {
  const spec = {
    containers: [{ name: "c", image: "busybox:1.36", command: ["sh", "-c", script], livenessProbe: probe }],
  };
  const path = "/api/v1/namespaces/default/pods";
  const object = { apiVersion: "v1", kind: "Pod", metadata: { name: "p" }, spec };
  const { body } = request(boot(workers(1), { seed: 1 }), { method: "POST", path, body: object }).response;
  const { containers } = (body as { readonly spec: Spec }).spec;
  return run(withPod(oneNode(), { containers, terminationGracePeriodSeconds: 1 }), 60_000);
}

/** Seconds between failed probes, and how many make the kubelet act. */
export function probePeriodAndThreshold(): readonly number[] {
  const world = runWithProbe({ exec: { command: ["false"] } });
  const killedAt = Number(events(world, "Killing")[0]?.split(" ")[0]);
  const failures = events(world, "Unhealthy").filter((line) => Number(line.split(" ")[0]) <= killedAt);
  return [...new Set(gapsOf(failures)), failures.length];
}

/** The default probe timeout, from the kubelet's Event. */
export function probeTimeout(): string | undefined {
  return / timed out after (\S+)$/.exec(
    events(runWithProbe({ exec: { command: ["sleep", "5"] } }), "Unhealthy")[0] ?? "",
  )?.[1];
}

/** The back-off durations in the status of a crash-looping container. */
export function restartBackOffs(): readonly string[] {
  const world = run(withPod(oneNode(), shell("exit 1")), 3_000_000);
  const backOffs = api(world).told.flatMap(({ object }) => {
    const pod = object as {
      readonly status?: {
        readonly containerStatuses?: readonly {
          readonly state?: { readonly waiting?: { readonly message?: string } };
        }[];
      };
    };
    return /^back-off (\S+)/.exec(pod.status?.containerStatuses?.[0]?.state?.waiting?.message ?? "")?.[1] ?? [];
  });
  return [...new Set(backOffs)];
}

interface TerminationOptions {
  readonly spec: Spec;
  /** Defaults to the API server's default. */
  readonly graceSeconds?: number;
}

/** Seconds from the deletion to TERM and to the end, and the exit code. */
function measureTermination({ spec, graceSeconds = defaultGraceSeconds() }: TerminationOptions): readonly number[] {
  const world = run(deletePod(run(withPod(oneNode(), spec), 5000), graceSeconds), 90_000);
  const [term = "", end = ""] = signals(world, ["SignalSent", "ContainerExited"]);
  const seconds = (line: string): number => Math.round((Number(line.split(" ")[0]) - 5000) / 1000);
  return [seconds(term), seconds(end), Number(/ exit (\d+) /.exec(end)?.[1])];
}

function defaultGraceSeconds(): number {
  const object = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "p" },
    spec: { containers: [{ name: "c", image: "nginx" }] },
  };
  const path = "/api/v1/namespaces/default/pods";
  const { body } = request(boot(workers(1), { seed: 1 }), { method: "POST", path, body: object }).response;
  return (body as { readonly spec: { readonly terminationGracePeriodSeconds: number } }).spec
    .terminationGracePeriodSeconds;
}

const IGNORE_TERM = "trap '' TERM; while true; do sleep 0.2; done";

export function endWhenIgnoringTerm(): readonly number[] {
  return measureTermination({ spec: shell(IGNORE_TERM) });
}

/** The preStop hook outlasts the grace period. */
export function endAfterLongHook(): readonly number[] {
  return measureTermination({
    spec: shell(IGNORE_TERM, { lifecycle: { preStop: { exec: { command: ["sleep", "60"] } } } }),
  });
}

/** The process has no signal handler, and is not PID 1. */
export function endByDefaultAction(): readonly number[] {
  return measureTermination({ spec: { ...shell("exec sleep 600"), shareProcessNamespace: true } });
}

/** The restart delay after a run of over ten minutes, in whole units of 2 s. Zero means that the back-off was reset. */
export function waitAfterTenMinutes(): number {
  const script = "if [ -f /v/long ]; then sleep 660; rm /v/long; exit 1; fi; touch /v/long; exit 1";
  const volumes = [{ name: "v", emptyDir: {} }];
  const spec = { ...shell(script, { volumeMounts: [{ name: "v", mountPath: "/v" }] }), volumes };
  const lines = signals(run(withPod(oneNode(), spec), 680_000), ["ContainerStarted", "ContainerExited"]);
  const [, , , end = "", start = ""] = lines;
  return Math.floor((Number(start.split(" ")[0]) - Number(end.split(" ")[0])) / 2000);
}

interface DeadNode {
  /** From the crash until it is no longer Ready. */
  readonly noticedAfter: number;
  /** From the taint until a Pod with default tolerations is evicted. */
  readonly keepsPodsFor: number;
}

/** Measures a node failure, in seconds. It needs a second node, because eviction stops when all nodes are down. */
export function deadNode(): DeadNode {
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "p" },
    spec: { nodeName: "worker-1", containers: [{ name: "c", image: "nginx" }] },
  };
  const path = "/api/v1/namespaces/default/pods";
  let world = advance(request(boot(workers(2), { seed: 3 }), { method: "POST", path, body: pod }).world, {
    for: 4000,
  });
  const crashedAt = world.simulation.epochMillis + world.simulation.now;
  world = advance(inject(world, { kind: "crash-host", host: "worker-1" }), { for: 420_000 });
  const read = (of: string): unknown => request(world, { method: "GET", path: of }).response.body;
  const { spec, status } = read("/api/v1/nodes/worker-1") as Pick<Node, "spec" | "status">;
  const unreadyAt = Date.parse(status.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime ?? "");
  const { deletionTimestamp } = (read(`${path}/p`) as { readonly metadata: { readonly deletionTimestamp: string } })
    .metadata;
  const taintedAt = Date.parse(spec?.taints?.find(({ effect }) => effect === "NoExecute")?.timeAdded ?? "");
  return {
    noticedAfter: Math.round((unreadyAt - crashedAt) / 1000),
    // deletionTimestamp is the end of the grace period.
    keepsPodsFor: Math.round((Date.parse(deletionTimestamp) - taintedAt) / 1000) - defaultGraceSeconds(),
  };
}

/** How a Pod looks up names. */
export function resolvConf(): string {
  const world = run(
    withPod(oneNode(), { ...shell("cat /etc/resolv.conf > /dev/termination-log"), restartPolicy: "Never" }),
    5000,
  );
  return podOf(world)?.status.containerStatuses?.[0]?.state?.terminated?.message ?? "";
}

/** A node's allocatable Pods, and the prefix length of its Pod CIDR. */
export function podsOfNode(): string {
  const line = "kubectl get node worker-1 -o jsonpath='{.status.allocatable.pods} {.spec.podCIDR}'";
  return exec(advance(boot(workers(1), { seed: 1 }), { for: 10_000 }), line).stdout.replace(/[\d.]+(?=\/)/, "");
}

/** Seconds between starts of a container that crashes eight times, runs for 11 minutes, and then keeps crashing. */
export function waitsBetweenStarts(): readonly number[] {
  const script = "echo x >> /v/runs; [ $(wc -l < /v/runs) -eq 9 ] && sleep 660; exit 1";
  const volumes = [{ name: "v", emptyDir: {} }];
  const spec = { ...shell(script, { volumeMounts: [{ name: "v", mountPath: "/v" }] }), volumes };
  return gapsOf(
    signals(run(withPod(oneNode(), spec), 3_600_000), ["ContainerStarted"]).map((line) =>
      String(Number(line.split(" ")[0]) / 1000),
    ),
  );
}

/** Seconds between renewals of the Lease, and between full reports. */
export function heartbeats(): readonly number[] {
  const { writes } = api(run(oneNode(), 1_300_000));
  const gaps = (wanted: (path: string, method: string) => boolean): readonly number[] =>
    gapsOf(writes.filter((it) => wanted(it.request.path, it.request.method)).map((it) => String(it.at / 1000)));
  const leases = gaps((path, method) => path.includes("/leases/") && method === "PUT");
  const reports = gaps((path) => path.endsWith("/nodes/n/status"));
  return [Math.max(...leases), Math.max(...reports)];
}
