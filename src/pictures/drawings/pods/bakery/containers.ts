// Finds the bakery's `shop` or `baker` container, in whichever Pod the learner has put it, and reads its state.
// Their images take their settings from variables: PORT to listen on, and a DELAY in seconds before they do.
import {
  type Api,
  containerPorts,
  milliValue,
  type PodInside,
  type Stored,
  viewFacts,
  type World,
} from "@workbook/engine";
import { outputOf } from "../../reading/commands.ts";
import { listObjects } from "../../reading/lookup.ts";
import type { BakeryContainer, Pair, Quality } from "./model.ts";

/** A container with its Pod, its spec, and the processes and mounts inside it. */
export interface FoundContainer {
  readonly name: string;
  readonly pod: Stored.Pod;
  readonly spec: Api.Container;
  readonly inside: PodInside["containers"][number];
  readonly hostname: string;
}

export type FoundContainers = Pair<FoundContainer | undefined>;

/** The images' defaults, from engine/node/applications/images/bakery.ts. */
const DEFAULT_PORTS: Readonly<Record<string, number>> = { shop: 80, baker: 81 };

/** What is drawn for a container that no Pod has. */
const ABSENT: BakeryContainer = {
  name: "",
  pod: undefined,
  address: undefined,
  node: undefined,
  cpuMillis: 0,
  hostname: "",
  state: "stopped",
  restarts: 0,
  port: undefined,
  startSeconds: 0,
  process: undefined,
  hasHostIpc: false,
};

export function findContainer(world: World, name: string): FoundContainer | undefined {
  for (const pod of listObjects(world, "pods", "default")) {
    const spec = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((one) => one.name === name);
    if (spec === undefined) continue;
    const podInside = viewFacts.pod(world, pod.metadata.name).pod;
    const inside = podInside?.containers.find((one) => one.name === name);
    if (podInside && inside) return { name, pod, spec, inside, hostname: podInside.hostname };
  }
  return undefined;
}

/** Reads the state that is drawn for a container. */
export function readContainer(world: World, found: FoundContainer | undefined): BakeryContainer {
  if (found === undefined) return ABSENT;
  const { name, pod, spec, inside, hostname } = found;
  const [mainProcess] = inside.processes;
  const { port, isRefused } = readPort(world, found);
  return {
    name,
    pod: pod.metadata.name,
    address: pod.status.podIP,
    node: pod.spec.nodeName,
    cpuMillis: milliValue(spec.resources?.requests?.["cpu"] ?? 0),
    hostname,
    state: isRefused ? "refused" : stateOf(found),
    restarts: inside.restarts,
    port,
    startSeconds: Number(variableIn(found, "DELAY")) || 0,
    process: mainProcess && { pid: mainProcess.pid, name: mainProcess.command.split(" ")[0] ?? "" },
    hasHostIpc: pod.spec.hostIPC === true,
  };
}

/** Finds the port that a container listens on, or that it was refused because the other container has it. */
function readPort(
  world: World,
  found: FoundContainer,
): Pick<BakeryContainer, "port"> & { readonly isRefused: boolean } {
  const { name, pod, inside } = found;
  const wanted = wantedPortOf(found);
  // Each attempt by one of the Pod's containers to listen on a port.
  const attempts = containerPorts(world, pod.spec.nodeName ?? "", pod.metadata.uid);
  const ownAttempt = attempts.find(({ container }) => container === name);
  if (ownAttempt?.isRefused) return { port: wanted, isRefused: true };
  if (ownAttempt !== undefined) return { port: ownAttempt.port, isRefused: false };
  // A container that has just been restarted has not tried again yet. It still counts as refused if its port is taken.
  const isRefused = inside.restarts > 0 && attempts.some(({ port }) => port === wanted);
  return { port: isRefused ? wanted : undefined, isRefused };
}

function stateOf({ pod, inside }: FoundContainer): BakeryContainer["state"] {
  if (pod.spec.nodeName === undefined) return "pending";
  return inside.processes.length === 0 ? "stopped" : "running";
}

/** The port that a container tries to listen on. Without a container, it is the port that a new baker would try. */
export function wantedPortOf(found: FoundContainer | undefined): number {
  return Number(variableIn(found, "PORT") ?? DEFAULT_PORTS[found?.name ?? "baker"]);
}

/** Returns the kubectl command that runs `command` in this container. */
export function execCommand({ pod, name }: FoundContainer, command: string): string {
  return `kubectl exec ${pod.metadata.name} -c ${name} -- ${command}`;
}

/** Runs a command that fetches one of the bakery's goods, each of which is a file that says "fresh" or "burnt". */
export function qualityFrom(world: World, command: string): Quality {
  const text = outputOf(world, command);
  return text === "fresh" || text === "burnt" ? text : "missing";
}

export function variableIn(found: FoundContainer | undefined, variable: string): string | undefined {
  return found?.spec.env?.findLast(({ name }) => name === variable)?.value;
}
