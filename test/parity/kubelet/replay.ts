/**
 * Runs the simulated kubelet and runtime through a recorded scenario. The writes of all other actors come from the
 * recording.
 */
import type { Pod } from "../../../engine/api/generated/types.ts";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { parseYaml } from "../../../engine/api/yaml/yaml.ts";
import { containerd } from "../../../engine/node/container-runtime/containerd.ts";
import { kubelet } from "../../../engine/node/kubelet/kubelet.ts";
import { restart, stop } from "../../../engine/foundations/kernel/faults.ts";
import { get } from "../../../engine/foundations/kernel/sorted-map.ts";
import { advanceUntil, post, spawn } from "../../../engine/foundations/kernel/advance.ts";
import { emptyWorld, type Programs, type World } from "../../../engine/foundations/kernel/world.ts";
import type { KubeletSettings } from "../../../engine/node/kubelet/settings.ts";
import type { RuntimeSettings } from "../../../engine/node/runtime-settings.ts";
import { fakeApiServer, type FakeServerState } from "./fake-api-server.ts";
import { isMirror, type MachineTimings, inferMachineTimings, SCENARIO_START } from "./machine.ts";
import type { Command, PodEvent, Recording } from "./recording.ts";

const SERVER = "control-plane/kube-apiserver";
/** Where the processes of the one node live; the node's own name is the recording's. */
const KUBELET = "node/kubelet";
const RUNTIME = "node/containerd";

const programs = new Map([fakeApiServer, kubelet, containerd].map((it) => [it.name, it])) as unknown as Programs;

/** The node of the recordings, and its local images. Source: test/parity/data/README.md. */
function nodeOf(recording: Recording): RuntimeSettings["node"] & KubeletSettings["node"] {
  const bound = recording.pods.find((it) => it.object.status?.hostIP !== undefined)?.object;
  return {
    name:
      bound?.spec.nodeName ??
      recording.pods.find((it) => it.object.spec.nodeName !== undefined)?.object.spec.nodeName ??
      "worker-1",
    ip: bound?.status?.hostIP ?? "172.18.0.2",
    podCidr: "10.244.0.0/24",
    cpuMilli: 2000,
    memoryBytes: 24_684_096 * 1024,
    podsMax: 110,
    images: ["busybox:1.36", "nginx:1.26", "nginx:1.27", "nginx:latest", ...presentImages(recording)],
  };
}

/** Images that the node had without a pull. */
function presentImages({ events }: Recording): readonly string[] {
  const names = (pattern: RegExp): readonly string[] => events.flatMap((it) => pattern.exec(it.message)?.[1] ?? []);
  const pulled = names(/^Pulling image "(.+)"$/);
  return [...new Set(names(/^Container image "(.+)" already present/))].filter((it) => !pulled.includes(it));
}

interface Action {
  readonly at: number;
  readonly act: (world: World) => World;
}

export interface Replayed {
  readonly pods: readonly PodEvent[];
  readonly world: World;
}

/** Brings up one node as it was, and lets the scenario happen. */
export function replay(recording: Recording, unseenRelist?: number): FakeServerState {
  const namespace = recording.pods[0]?.object.metadata.namespace ?? "";
  const machine = inferMachineTimings(recording, namespace, unseenRelist);
  const node = nodeOf(recording);
  let world = bringUp(machine, node, recording.epochMillis - SCENARIO_START);
  const actions = [
    ...setUpActions(recording, namespace, node.name),
    ...externalWrites(recording, machine),
    ...recording.commands.flatMap((command) => actionsOf(command, namespace)),
    ...recording.commands.flatMap((command) => manifestActions(command, recording)),
  ];
  for (const { at, act } of actions.toSorted((one, other) => one.at - other.at)) {
    const until = SCENARIO_START + Math.max(0, at);
    world = advanceUntil(act(advanceUntil(world, until, programs)), until, programs);
  }
  world = advanceUntil(world, SCENARIO_START + recording.endsAt + 100, programs);
  return get(world.residents, SERVER)?.state as FakeServerState;
}

function bringUp(machine: MachineTimings, node: ReturnType<typeof nodeOf>, epochMillis: number): World {
  const {
    durations,
    recordedPulls,
    recordedMounts,
    recordedSyncs,
    recordedRelists,
    recordedEvictions,
    relistPhaseMillis,
    statusPhaseMillis,
    syncPhaseMillis,
  } = machine;
  let world = emptyWorld(1, epochMillis);
  world = spawn(world, { address: SERVER, program: "stand-in", settings: null }, programs);
  const runtimeSettings = {
    node: { ...node, cgroupVersion: 1 },
    kubelet: KUBELET,
    outside: "outside",
    durations,
    recordedPulls,
    aliases: { ...aliasesOf(recordedPulls), nginx: "workbook.example/recorded-httpd" },
  };
  world = spawn(world, { address: RUNTIME, program: "containerd", settings: runtimeSettings }, programs);
  const settings = {
    node,
    server: SERVER,
    runtime: RUNTIME,
    heartbeats: "every",
    // The fake API server issues no tokens.
    tokens: "named",
    recordedMounts,
    recordedSyncs,
    recordedRelists,
    recordedEvictions,
    relistPhaseMillis,
    ...(statusPhaseMillis === undefined ? {} : { statusPhaseMillis }),
    ...(syncPhaseMillis === undefined ? {} : { syncPhaseMillis }),
  };
  world = spawn(world, { address: KUBELET, program: "kubelet", settings }, programs);
  return advanceUntil(world, SCENARIO_START, programs);
}

/** Images of the recording's own registry are busybox under other names. */
function aliasesOf(pulls: MachineTimings["recordedPulls"]): Readonly<Record<string, string>> {
  const pulled = Object.keys(pulls).filter((name) =>
    pulls[name]?.some((it) => it.problem === undefined && it.sizeBytes !== undefined),
  );
  return Object.fromEntries(pulled.map((name) => [name.replace(/:[^/:]+$/, ""), "busybox"]));
}

function pathOf(pod: Pod): string {
  return `/api/v1/namespaces/${pod.metadata.namespace ?? ""}/pods/${pod.metadata.name ?? ""}`;
}

type ConfigObject = KubernetesObject & { readonly data?: Readonly<Record<string, string>> };

function objectPath({ kind = "", metadata }: KubernetesObject): string {
  return `/api/v1/namespaces/${metadata.namespace ?? ""}/${PLURALS[kind] ?? ""}/${metadata.name ?? ""}`;
}

interface Manifest {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string };
}

const PLURALS: Readonly<Record<string, string>> = { ConfigMap: "configmaps", Secret: "secrets", Service: "services" };

/** Creates the objects that Pods read, and one Pod that represents the node's other load. */
function setUpActions(recording: Recording, namespace: string, nodeName: string): readonly Action[] {
  const actions: Action[] = (recording.others ?? [])
    .filter(({ object }) => PLURALS[object.kind ?? ""] !== undefined)
    .map(({ at, type, object }) => {
      const path = objectPath(object);
      return {
        at,
        act: (world: World) =>
          write(world, type === "DELETED" ? { kind: "drop", path } : { kind: "put", path, object }),
      };
    });
  const parsed = parseYaml(recording.manifest);
  if (parsed.kind === "error") throw new Error(parsed.error.message);
  for (const { value } of parsed.documents) {
    const object = value as Manifest | null;
    const plural = PLURALS[object?.kind ?? ""];
    if (plural === undefined || object === null) continue;
    const path = `/api/v1/namespaces/${namespace}/${plural}/${object.metadata?.name ?? ""}`;
    const whole = { ...object, metadata: { ...object.metadata, namespace } };
    actions.push({ at: -1, act: (world) => write(world, { kind: "put", path, object: whole }) });
  }
  const used = recording.events
    .map(
      (it) =>
        /OutOfcpu|Node didn't have enough resource: cpu, requested: \d+, used: (\d+), capacity/.exec(it.message)?.[1],
    )
    .find((it) => it !== undefined);
  if (used !== undefined && recording.name.includes("rejects")) {
    const spec = {
      nodeName,
      containers: [
        { name: "c", image: "busybox:1.36", command: ["sleep", "600"], resources: { requests: { cpu: `${used}m` } } },
      ],
    };
    const object = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "neighbour", namespace: "elsewhere", uid: "neighbour" },
      spec,
      status: { phase: "Pending" },
    };
    actions.push({
      at: -1,
      act: (world) => write(world, { kind: "put", path: "/api/v1/namespaces/elsewhere/pods/neighbour", object }),
    });
  }
  return actions;
}

/** What others wrote: creation, binding, deletion, changed specs, foreign conditions. */
function externalWrites(recording: Recording, machine: MachineTimings): readonly Action[] {
  const actions: Action[] = [];
  const before = new Map<string, PodEvent>();
  for (const event of recording.pods) {
    const previous = before.get(event.pod);
    before.set(event.pod, event);
    if (isMirror(event.object)) {
      if (event.type === "MODIFIED" && (event.object.metadata.deletionGracePeriodSeconds ?? 0) > 0)
        actions.push(markDeletedAction(event));
      continue;
    }
    const isNew = event.type === "ADDED";
    if (isNew) actions.push(putAction(event, () => event.object));
    else if (event.type === "DELETED") {
      if (previous?.object.metadata.deletionGracePeriodSeconds !== 0 || isForced(recording, event))
        actions.push(
          dropAction(
            event,
            previous?.object.metadata.deletionGracePeriodSeconds === 0 && event.object.status?.phase === "Running"
              ? previous.at
              : event.at,
          ),
        );
    } else if (previous !== undefined) actions.push(...foreignChanges(recording, previous, event, machine));
  }
  return actions;
}

/** The kubelet creates a mirror Pod, so only its deletion by a user is replayed. */
function markDeletedAction(event: PodEvent): Action {
  const { generation, deletionTimestamp, deletionGracePeriodSeconds } = event.object.metadata;
  return putAction(event, (pod) =>
    pod === undefined
      ? undefined
      : ({ ...pod, metadata: { ...pod.metadata, generation, deletionTimestamp, deletionGracePeriodSeconds } } as Pod),
  );
}

/** Deleted by force, or by the removal of a finalizer: not by the kubelet. */
function isForced(recording: Recording, event: PodEvent): boolean {
  const history = recording.pods.filter((it) => it.pod === event.pod);
  const isRunning = event.object.status?.phase === "Running";
  const hadFinalizer = history.some((it) => (it.object.metadata.finalizers ?? []).length > 0);
  return (
    isRunning || hadFinalizer || history.some((it, index) => isLateDeletion(history[index - 1]?.object, it.object))
  );
}

/** The API server deletes a finished Pod at once. Source: pkg/registry/core/pod/strategy.go CheckGracefulDelete. */
function isLateDeletion(old: Pod | undefined, next: Pod): boolean {
  const isOver = old?.status?.phase === "Succeeded" || old?.status?.phase === "Failed";
  return isOver && old.metadata.deletionTimestamp === undefined && next.metadata.deletionGracePeriodSeconds === 0;
}

function write(world: World, message: unknown): World {
  return post(world, { from: "control-plane/hand", to: SERVER, message });
}

function storedPod(world: World, path: string): Pod | undefined {
  const state = get(world.residents, SERVER)?.state as FakeServerState;
  return get(state.objects, path) as Pod | undefined;
}

function putAction(event: PodEvent, change: (pod: Pod | undefined) => Pod | undefined): Action {
  const path = pathOf(event.object);
  return {
    at: event.at,
    act: (world) => {
      const object = change(storedPod(world, path));
      return object === undefined
        ? world
        : write(world, { kind: "put", path, object: { ...object, apiVersion: "v1", kind: "Pod" } });
    },
  };
}

function dropAction(event: PodEvent, at: number): Action {
  const path = pathOf(event.object);
  return { at, act: (world) => (storedPod(world, path) === undefined ? world : write(world, { kind: "drop", path })) };
}

const KUBELET_CONDITIONS = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady"];

function foreignChanges(
  recording: Recording,
  previous: PodEvent,
  event: PodEvent,
  machine: MachineTimings,
): readonly Action[] {
  const old = previous.object;
  const next = event.object;
  const isBinding = old.spec.nodeName === undefined && next.spec.nodeName !== undefined;
  if (isBinding) {
    const at = Math.max(event.at, (machine.firstSyncs.get(event.pod) ?? event.at) - BINDING_MILLIS);
    const bind = (pod: Pod | undefined): Pod | undefined =>
      pod === undefined
        ? undefined
        : { ...next, status: { ...next.status, ...pod.status, conditions: next.status?.conditions ?? [] } };
    return [{ ...putAction(event, bind), at }];
  }
  const isKubeletDelete =
    next.metadata.deletionGracePeriodSeconds === 0 &&
    old.metadata.deletionGracePeriodSeconds !== 0 &&
    !isForcedNow(recording, event) &&
    !isLateDeletion(old, next);
  const isMetadataChanged =
    JSON.stringify(plainMetadata(old)) !== JSON.stringify(plainMetadata(next)) ||
    JSON.stringify(old.spec) !== JSON.stringify(next.spec);
  if (next.spec.nodeName === undefined) return [putAction(event, () => next)];
  const foreign = (next.status?.conditions ?? []).filter(
    (it) =>
      !KUBELET_CONDITIONS.includes(it.type) &&
      it.type !== "AllContainersRestarting" &&
      !it.type.startsWith("PodResize"),
  );
  const isForeign = foreign.some(
    (it) =>
      JSON.stringify(it) !== JSON.stringify(old.status?.conditions?.find((c) => c.type === it.type)) &&
      it.type !== "PodScheduled",
  );
  if ((!isMetadataChanged && !isForeign) || isKubeletDelete)
    return isNodeLost(old, next) ? [nodeLostAction(event)] : [];
  return [
    putAction(event, (pod) => {
      if (pod === undefined) return undefined;
      const unchanged = (pod.status?.conditions ?? []).filter(
        (it) => !foreign.some((f) => f.type === it.type && f.type !== "PodScheduled"),
      );
      const rank = (type: string): number => (next.status?.conditions ?? []).findIndex((it) => it.type === type);
      const conditions = [...foreign.filter((it) => it.type !== "PodScheduled"), ...unchanged].toSorted(
        (one, other) => rank(one.type) - rank(other.type),
      );
      return { ...pod, metadata: next.metadata, spec: next.spec, status: { ...pod.status, conditions } };
    }),
  ];
}

/** How long the kubelet takes from hearing of a pod to its first status: the API's latency and its own. */
const BINDING_MILLIS = 8;

function isForcedNow(recording: Recording, event: PodEvent): boolean {
  const following = recording.pods.find((it) => it.pod === event.pod && it.at >= event.at && it.type === "DELETED");
  return following !== undefined && isForced(recording, following) && event.object.status?.phase === "Running";
}

function plainMetadata(pod: Pod): unknown {
  return { ...pod.metadata, resourceVersion: "", managedFields: [] };
}

/** The node controller sets Ready to False without a reason. */
function isNodeLost(old: Pod, next: Pod): boolean {
  const ready = (pod: Pod): string => JSON.stringify(pod.status?.conditions?.find((it) => it.type === "Ready")?.status);
  const reason = next.status?.conditions?.find((it) => it.type === "Ready")?.reason;
  return ready(old) === '"True"' && ready(next) === '"False"' && reason === undefined;
}

function nodeLostAction(event: PodEvent): Action {
  return putAction(event, (pod) => {
    if (pod === undefined) return undefined;
    const conditions = (pod.status?.conditions ?? []).map((it) =>
      it.type === "Ready" ? (event.object.status?.conditions?.find((c) => c.type === "Ready") ?? it) : it,
    );
    return { ...pod, status: { ...pod.status, conditions } };
  });
}

/** Changes to the static Pod directory. */
function manifestActions({ at, text }: Command, recording: Recording): readonly Action[] {
  const change = (file: string, content: string | undefined): Action => ({
    at,
    act: (world) =>
      post(world, {
        from: "recording/hand",
        to: KUBELET,
        message: { kind: "manifest", file, ...(content === undefined ? {} : { text: content }) },
      }),
  });
  const [entry] = Object.entries(recording.files);
  if (entry === undefined) return [];
  const [file, content] = entry;
  const image = /^file changed \(image (\S+)\)/.exec(text)?.[1];
  // The recording has only the final version of the file.
  if (image !== undefined) return [change(file, content.replace(/(image: "?[^":]+:)[^"}\s]+/, `$1${image}`))];
  if (text.startsWith("file removed")) return [change(file, undefined)];
  return text.includes("written to staticPodPath") ? [change(file, content)] : [];
}

/** Commands of the recording that reach into the node. */
function actionsOf({ at, text }: Command, namespace: string): readonly Action[] {
  const disturb = (pod: string, change: string, container?: string): Action => ({
    at,
    act: (world) =>
      post(world, {
        from: "recording/hand",
        to: RUNTIME,
        message: { kind: "disturb", namespace, pod, ...(container === undefined ? {} : { container }), change },
      }),
  });
  if (text.startsWith("kubelet SIG")) return [{ at, act: (world) => stop(world, KUBELET, programs) }];
  if (text.startsWith("kubelet started again")) return [{ at, act: (world) => restart(world, KUBELET, programs) }];
  const killed = /task kill -s SIG(\w+) .*pod\.name==([\w-]+),labels\.io\.kubernetes\.container\.name==([\w-]+)/.exec(
    text,
  );
  if (killed?.[2] !== undefined) return [disturb(killed[2], `kill ${killed[1] ?? "KILL"}`, killed[3])];
  const sandboxes = /killsbx\.sh \S+ (.+)$/.exec(text);
  if (sandboxes?.[1] !== undefined) return sandboxes[1].split(" ").map((pod) => disturb(pod, "sandbox"));
  const created = objectFromCommand(text, namespace);
  if (created !== undefined)
    return [{ at, act: (world) => write(world, { kind: "put", path: objectPath(created), object: created }) }];
  const executed = /exec (\S+)(?: -c (\S+))? -- (.+)$/.exec(text);
  if (executed?.[1] !== undefined && executed[3] !== undefined)
    return [disturb(executed[1], `exec ${executed[3]}`, executed[2])];
  return [];
}

/** `kubectl create configmap` and `create secret generic` with their values in the line. */
function objectFromCommand(text: string, namespace: string): ConfigObject | undefined {
  const [, what, name] = /create (configmap|cm|secret generic) (\S+)/.exec(text) ?? [];
  if (name === undefined) return undefined;
  const values = [...text.matchAll(/--from-literal[= ]['"]?([^=\s'"]+)=([^\s'"]*)/g)].map(
    ([, key = "", value = ""]) => [key, value] as const,
  );
  const isSecret = what === "secret generic";
  const data = Object.fromEntries(
    values.map(([key, value]) => [key, isSecret ? Buffer.from(value).toString("base64") : value]),
  );
  return { apiVersion: "v1", kind: isSecret ? "Secret" : "ConfigMap", metadata: { name, namespace }, data };
}
