// The inside of one Pod: its containers with their processes, and the namespaces and volumes that they share.
import type { Pod } from "../../api/generated/stored.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { processesIn } from "../../node/os/processes/process-table.ts";
import type { RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import { type Health, isSystemNamespace } from "./cluster-view.ts";
import { message, type Text } from "../text/message.ts";
import { objectsIn } from "../queries/objects.ts";
import type { World } from "../world.ts";

export interface PodInsideView {
  /** Names, with the namespace in front where it is not `default`. */
  readonly choices: readonly string[];
  readonly pod: PodInside | undefined;
}

export interface PodInside {
  readonly name: string;
  readonly node: string | undefined;
  readonly ip: string | undefined;
  readonly hostname: string;
  readonly containers: readonly ContainerInside[];
  /** The scope at which each kind of Linux namespace is shared. */
  readonly sharing: Readonly<Record<"network" | "ipc" | "pid", "container" | "pod" | "node">>;
  readonly volumes: readonly { readonly name: string; readonly type: string }[];
}

export interface ContainerInside {
  readonly name: string;
  readonly role: "init" | "sidecar" | "app";
  readonly image: string;
  readonly state: Text;
  readonly health: Health;
  readonly restarts: number;
  /** With the PIDs that the container itself sees. */
  readonly processes: readonly { readonly pid: number; readonly command: string }[];
  readonly mounts: readonly { readonly volume: string; readonly path: string; readonly isReadOnly: boolean }[];
}

const CHOICES_MAX = 200;

export function podLabel(namespace: string | undefined, name: string | undefined): string {
  return `${namespace === "default" ? "" : `${namespace}/`}${name}`;
}

/** Shows the Pod whose label starts with `prefix`, or by default the one with the most containers. */
export function podInsideView(world: World, prefix?: string): PodInsideView {
  const all = objectsIn(world, { plural: "pods" }) as readonly Pod[];
  const labelOf = ({ metadata }: Pod): string => podLabel(metadata.namespace, metadata.name);
  const userPods = all.filter(({ metadata }) => !isSystemNamespace(metadata.namespace)).slice(0, CHOICES_MAX);
  const containerCount = ({ spec }: Pod): number => spec.containers.length + (spec.initContainers?.length ?? 0);
  const pod =
    prefix === undefined
      ? userPods.toSorted((left, right) => containerCount(right) - containerCount(left))[0]
      : (all.find((candidate) => labelOf(candidate) === prefix) ??
        all.find((candidate) => labelOf(candidate).startsWith(prefix)));
  return { choices: userPods.map(labelOf), pod: pod === undefined ? undefined : insideOf(world, pod) };
}

function insideOf(world: World, pod: Pod): PodInside {
  const { metadata, spec, status } = pod;
  const state = get(world.simulation.residents, runtimeOf(spec.nodeName ?? ""))?.state as RuntimeState | undefined;
  const running = values(state?.containers ?? null).filter(
    ({ view }) => view.uid === metadata.uid && view.state === "running",
  );
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const containers = [...(spec.initContainers ?? []), ...spec.containers].map((container): ContainerInside => {
    const { name, image = "", volumeMounts = [] } = container;
    const instance = running.find(({ view }) => view.name === name);
    const visibleProcesses = instance === undefined || state === undefined ? [] : processesIn(state, instance);
    const containerStatus = statuses.find((candidate) => candidate.name === name);
    const initRole = container.restartPolicy === "Always" ? "sidecar" : "init";
    return {
      name,
      image,
      role: spec.containers.includes(container) ? "app" : initRole,
      ...conditionOf(containerStatus),
      restarts: containerStatus?.restartCount ?? 0,
      processes: visibleProcesses
        .filter((entry) => entry.container === instance)
        .map(({ pid, command }) => ({ pid, command })),
      mounts: volumeMounts.map((mount) => ({
        volume: mount.name,
        path: mount.mountPath,
        isReadOnly: mount.readOnly === true,
      })),
    };
  });
  const ownHostname = spec.hostname ?? metadata.name ?? "";
  return {
    name: podLabel(metadata.namespace, metadata.name),
    node: spec.nodeName,
    ip: status.podIP,
    containers,
    hostname: spec.hostNetwork === true ? (spec.nodeName ?? "") : ownHostname,
    sharing: sharingOf(pod),
    // Every Pod has the token of its service account, so that volume says nothing about this one.
    volumes: (spec.volumes ?? [])
      .filter(({ name }) => !name.startsWith("kube-api-access-"))
      .map(({ name, ...source }) => ({ name, type: Object.keys(source)[0] ?? "" })),
  };
}

function sharingOf({ spec }: Pod): PodInside["sharing"] {
  const privatePid = spec.shareProcessNamespace === true ? "pod" : "container";
  return {
    network: spec.hostNetwork === true ? "node" : "pod",
    ipc: spec.hostIPC === true ? "node" : "pod",
    pid: spec.hostPID === true ? "node" : privatePid,
  };
}

type Status = NonNullable<Pod["status"]["containerStatuses"]>[number];

function conditionOf(status: Status | undefined): Pick<ContainerInside, "state" | "health"> {
  const { running, terminated, waiting } = status?.state ?? {};
  if (running !== undefined)
    return status?.ready === true
      ? { state: "Running", health: "ready" }
      : { state: message("runningNotReady"), health: "pending" };
  if (terminated !== undefined)
    return { state: terminated.reason ?? "Terminated", health: terminated.exitCode === 0 ? "completed" : "failing" };
  const state = waiting?.reason ?? "Waiting";
  return { state, health: /Err|BackOff/.test(state) ? "failing" : "pending" };
}
