/**
 * Records the engine on a node with random call durations. This tests that a replay separates machine timing from the
 * kubelet's behavior.
 */
import type { Pod } from "../../../engine/api/generated/types.ts";
import { rfc3339 } from "../../../engine/foundations/formats/time.ts";
import { drawBelow, type Prng, stream } from "../../../engine/foundations/kernel/prng.ts";
import { advanceUntil, spawn } from "../../../engine/foundations/kernel/advance.ts";
import { emptyWorld, type World } from "../../../engine/foundations/kernel/world.ts";
import type { RecordedPull } from "../../../engine/node/runtime-settings.ts";
import { api, BEGIN, deletePod, EPOCH, KUBELET, podPath, programs, put, run, RUNTIME, type Spec } from "./one-node.ts";
import type { Recording, SeenEvent } from "./recording.ts";

export interface Scenario {
  /** Specs of pods by name. */
  readonly pods: Readonly<Record<string, Spec>>;
  readonly seconds: number;
  /** When all of them are deleted, and with how much grace. */
  readonly deletion?: { readonly at: number; readonly graceSeconds: number };
  /** How pulls of an image go, in order. */
  readonly pulls?: Readonly<Record<string, readonly RecordedPull[]>>;
}

const NODE = {
  name: "n",
  ip: "172.18.0.2",
  podCidr: "10.244.0.0/24",
  cpuMilli: 2000,
  memoryBytes: 24_684_096 * 1024,
  podsMax: 110,
  images: ["busybox:1.36", "nginx:1.27"],
};

const SERVER = "control-plane/kube-apiserver";
const STARTS_MAX = 12;

export function recordOnSlowMachine(scenario: Scenario, seed: number): Recording {
  let world = emptyWorld(seed, Date.parse(EPOCH));
  world = spawn(world, { address: SERVER, program: "stand-in", settings: null }, programs);
  const aliases = { nginx: "workbook.example/recorded-httpd", "localhost:5000/ok": "busybox" };
  const runtime = {
    node: NODE,
    kubelet: KUBELET,
    outside: "outside",
    aliases,
    durations: durationsOf(scenario, seed),
    recordedPulls: scenario.pulls ?? {},
  };
  world = spawn(world, { address: RUNTIME, program: "containerd", settings: runtime }, programs);
  world = spawn(
    world,
    {
      address: KUBELET,
      program: "kubelet",
      settings: { node: NODE, server: SERVER, runtime: RUNTIME, heartbeats: "every" },
    },
    programs,
  );
  world = advanceUntil(world, BEGIN, programs);
  return recordingOf(play(world, scenario), scenario);
}

function durationsOf({ pods }: Scenario, seed: number): Readonly<Record<string, number>> {
  const durations: Record<string, number> = {};
  let prng: Prng = stream(seed, "slow-machine");
  const drawDuration = (call: string, from: number, spread: number): void => {
    const draw = drawBelow(prng, spread);
    prng = draw.prng;
    durations[call] = from + draw.value;
  };
  for (const [name, spec] of Object.entries(pods)) {
    drawDuration(`RunPodSandbox d/${name}#0`, 120, 900);
    drawDuration(`StopPodSandbox d/${name}#0`, 110, 900);
    const containers = [
      ...((spec["initContainers"] ?? []) as readonly Spec[]),
      ...((spec["containers"] ?? []) as readonly Spec[]),
    ];
    for (const container of containers) {
      for (let attempt = 0; attempt < STARTS_MAX; attempt++) {
        drawDuration(`CreateContainer d/${name}/${String(container["name"])}#${attempt}`, 20, 150);
        drawDuration(`StartContainer d/${name}/${String(container["name"])}#${attempt}`, 80, 400);
      }
    }
  }
  return durations;
}

/** Pods are made, bound a moment later, and deleted if the scenario says so. */
function play(start: World, { pods, seconds, deletion }: Scenario): World {
  const creationTimestamp = rfc3339(Date.parse(EPOCH) + BEGIN);
  const shared = { restartPolicy: "Always", terminationGracePeriodSeconds: 30 };
  const podOf = (name: string, spec: Spec): Spec => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "d", uid: `uid-${name}`, generation: 1, creationTimestamp },
    spec: { ...shared, ...spec },
    status: { phase: "Pending", qosClass: "BestEffort" },
  });
  let world = start;
  for (const [name, spec] of Object.entries(pods)) world = put(world, podPath(name), podOf(name, spec));
  world = run(world, BINDING_MILLIS);
  const conditions = [
    {
      type: "PodScheduled",
      status: "True",
      observedGeneration: 1,
      lastProbeTime: null,
      lastTransitionTime: creationTimestamp,
    },
  ];
  for (const [name, spec] of Object.entries(pods)) {
    const pod = podOf(name, { ...spec, nodeName: "n" });
    world = put(world, podPath(name), { ...pod, status: { phase: "Pending", qosClass: "BestEffort", conditions } });
  }
  if (deletion !== undefined) {
    world = run(world, deletion.at);
    for (const name of Object.keys(pods)) world = deletePod(world, deletion.graceSeconds, name);
  }
  return run(world, seconds * 1000);
}

const BINDING_MILLIS = 12;

type RawEvent = Omit<SeenEvent, "pod" | "at" | "fieldPath"> & {
  readonly involvedObject: { readonly name: string; readonly fieldPath?: string };
};

function recordingOf(world: World, { seconds }: Scenario): Recording {
  const { told } = api(world);
  const pods = told
    .filter((it) => it.object.kind === "Pod")
    .map(({ at, type, object }) => ({
      pod: object.metadata.name ?? "",
      at: at - BEGIN,
      type: type as "ADDED",
      object: object as Pod,
    }));
  const events = told
    .filter((it) => it.object.kind === "Event")
    .map(({ at, object }) => {
      const { involvedObject, reason, message, type, count } = object as unknown as RawEvent;
      return {
        pod: involvedObject.name,
        at: at - BEGIN,
        reason,
        message,
        type,
        count,
        fieldPath: involvedObject.fieldPath ?? "",
        component: "kubelet",
      };
    });
  return {
    name: "slow-machine",
    pods,
    events,
    commands: [],
    files: {},
    manifest: "",
    endsAt: seconds * 1000,
    epochMillis: Date.parse(EPOCH) + BEGIN,
  };
}
