/** A cluster of five nodes on which the steps of a scheduler scenario are played. */
import type {
  CSINode,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  RuntimeClass,
  Service,
  StatefulSet,
  StorageClass,
  Taint,
} from "../../../engine/api/generated/types.ts";
import { selectByLabelKeys } from "../../../engine/control-plane/apiserver/registry/pod/label-keys.ts";
import { matchesLabels, selectorOfObject } from "../../../engine/api/selectors/label-selector.ts";
import { applyJsonPatch } from "../../../engine/api/patches/json-patch.ts";
import { applyMergePatch } from "../../../engine/api/patches/merge-patch.ts";
import { keyOf } from "../../../engine/api/object.ts";
import { parseYaml } from "../../../engine/api/yaml/yaml.ts";
import { parseTime } from "../../../engine/foundations/formats/time.ts";
import { stream } from "../../../engine/foundations/kernel/prng.ts";
import { get, set, values } from "../../../engine/foundations/kernel/sorted-map.ts";
import {
  bestOf,
  type CycleContext,
  decide,
  type Decision,
  type Nominations,
  rowsOf,
  type FilterResult,
} from "../../../engine/control-plane/scheduler/cycle.ts";
import { type Collections, NO_COLLECTIONS } from "../../../engine/control-plane/scheduler/framework.ts";
import { unschedulableMessage } from "../../../engine/control-plane/scheduler/outcome.ts";
import { defaultPlugins } from "../../../engine/control-plane/scheduler/plugins/index.ts";
import {
  isBound,
  volumePlanOf,
} from "../../../engine/control-plane/scheduler/plugins/volume-binding/volume-binding.ts";
import { findVolume } from "../../../engine/control-plane/scheduler/plugins/volume-binding/volume-match.ts";
import { type PodInfo, podInfoOf } from "../../../engine/control-plane/scheduler/pod-info.ts";
import { preempt, type Preemption } from "../../../engine/control-plane/scheduler/preemption.ts";
import {
  changeNode,
  emptySnapshot,
  nodeNamed,
  replaceNode,
  type Snapshot,
  withoutPod,
  withPod,
} from "../../../engine/control-plane/scheduler/snapshot.ts";
import { edit } from "../../../engine/control-plane/controllers/library/edit.ts";
import { difference } from "../parity-case.ts";

export interface Scenario {
  readonly steps: readonly SchedulerStep[];
  readonly finalPods: readonly {
    readonly name: string;
    readonly node?: string;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly message?: string;
      readonly lastTransitionTime?: string;
    }[];
  }[];
  readonly events: readonly {
    readonly type: string;
    readonly reason: string;
    readonly obj: string;
    readonly message: string;
    readonly component: string;
  }[];
  readonly scores: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, number>>>>>>;
}

/**
 * One recorded step. The short keys are arguments: `t` is the taint for `taint`, `l` the labels for `label`, and `q`
 * the resources for `add`.
 */
export interface SchedulerStep {
  readonly pod?: string;
  readonly spec?: Pod;
  readonly node?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly none?: boolean;
  readonly cordon?: string;
  readonly uncordon?: string;
  readonly taint?: string;
  readonly untaint?: string;
  readonly t?: Taint;
  readonly label?: string;
  readonly l?: Readonly<Record<string, string | null>>;
  readonly add?: string;
  readonly q?: string;
  readonly remove?: string;
  readonly images?: string;
  readonly name?: string;
  readonly size?: number;
  readonly apply?: string;
  readonly sh?: string;
  readonly waitpods?: number;
}

const WORKERS = [
  ["worker-1", "a", "ssd", "1"],
  ["worker-2", "b", "hdd", "2"],
  ["worker-3", "b", "ssd", "3"],
  ["worker-4", "c", "hdd", "4"],
] as const;

function nodeOf(
  name: string,
  labels: Readonly<Record<string, string>>,
  resources: Readonly<Record<string, string>> = {},
): Node {
  const allocatable = { cpu: "4", "ephemeral-storage": "101430960Ki", memory: "8Gi", pods: "110", ...resources };
  return {
    metadata: { name, labels: { "kubernetes.io/hostname": name, ...labels } },
    spec: {},
    status: { allocatable, capacity: allocatable },
  };
}

/** A pod of an earlier scenario whose namespace is being deleted: it takes up room until then. */
export interface Leftover {
  readonly pod: Pod;
  readonly untilMillis: number;
}

/**
 * The namespace controller waits 5 s before it deletes what is in a namespace (pkg/controller/namespace, namespaceDeletionGracePeriod), and
 * the scenario that deletes it goes on for up to 2 s after its last pod was decided.
 */
const LEFTOVER_MILLIS = 7000;

const EPOCH = 1_780_000_000_000;
const STARTED = "2026-05-28T20:26:40Z";

export class SchedulerTestCluster {
  readonly scores = new Map<string, Readonly<Record<string, Readonly<Record<string, number>>>>>();
  readonly events: string[] = [];
  /** The FailedScheduling messages of each Pod, oldest first. */
  readonly messages = new Map<string, readonly string[]>();
  readonly #namespace: string;
  readonly #scenario: Scenario;
  readonly #priorities = new Map<string, { readonly value: number; readonly policy: string }>([
    ["system-node-critical", { value: 2_000_001_000, policy: "PreemptLowerPriority" }],
    ["system-cluster-critical", { value: 2_000_000_000, policy: "PreemptLowerPriority" }],
  ]);
  readonly #runtimes = new Map<string, RuntimeClass>();
  readonly #pods = new Map<string, Pod>();
  readonly #leftovers: readonly Leftover[];
  #snapshot: Snapshot = emptySnapshot;
  #collections: Collections = NO_COLLECTIONS;

  constructor(namespace: string, scenario: Scenario, leftovers: readonly Leftover[] = []) {
    this.#namespace = namespace;
    this.#leftovers = leftovers;
    this.#scenario = scenario;
    const controlPlane = nodeOf("control-plane", { "node-role.kubernetes.io/control-plane": "" });
    const taints: readonly Taint[] = [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }];
    this.#setNode({ ...controlPlane, spec: { taints } });
    for (const [name, zone, disk, gen] of WORKERS) this.#setNode(nodeOf(name, { zone, disk, gen }));
    this.#addNamespace(namespace);
    for (const { pod } of leftovers) this.#putOnNode(pod);
  }

  /** What this scenario leaves behind for the next ones. */
  leftovers(): readonly Leftover[] {
    const deleted = this.#scenario.steps.flatMap(({ sh }) => /kubectl delete ns (\S+)/.exec(sh ?? "")?.[1] ?? []);
    const times = this.#scenario.finalPods.flatMap(({ name }) => this.#decidedAt(name) ?? []);
    const untilMillis = Math.max(...times, 0) + LEFTOVER_MILLIS;
    const terminatingPods = [...this.#pods.values()].filter((pod) => deleted.includes(pod.metadata.namespace ?? ""));
    return [...this.#leftovers, ...terminatingPods.map((pod) => ({ pod, untilMillis }))];
  }

  #decidedAt(name: string): number | undefined {
    const pod = this.#scenario.finalPods.find((candidate) => candidate.name === name);
    return parseTime(pod?.conditions?.find(({ type }) => type === "PodScheduled")?.lastTransitionTime ?? "");
  }

  #dropLeftovers(name: string): void {
    const now = this.#decidedAt(name) ?? 0;
    for (const { pod, untilMillis } of this.#leftovers) {
      const node = nodeNamed(this.#snapshot, pod.spec.nodeName ?? "");
      if (now > untilMillis && node !== undefined)
        this.#snapshot = replaceNode(this.#snapshot, withoutPod(node, podInfoOf(pod)));
    }
  }

  #putOnNode(pod: Pod): void {
    const info = nodeNamed(this.#snapshot, pod.spec.nodeName ?? "");
    if (info !== undefined) this.#snapshot = replaceNode(this.#snapshot, withPod(info, podInfoOf(pod)));
  }

  podNamed(name: string): Pod | undefined {
    return this.#pods.get(name);
  }

  /** Plays one step, and returns its difference from the recording, if any. */
  play(step: SchedulerStep): string | undefined {
    if (step.waitpods !== undefined) return undefined;
    const isPod = step.pod !== undefined && step.spec !== undefined;
    const mismatch = isPod ? this.#createPod(step, step.spec) : undefined;
    if (!isPod) this.#changeCluster(step);
    this.#sayOfWaiting();
    this.#retry(step.pod);
    return mismatch;
  }

  /**
   * Retries pending Pods now, because a later step may undo the change that lets them fit. Uses the Events, which also
   * cover Pods that are deleted later.
   */
  #retry(decided: string | undefined): void {
    for (const { reason, obj, message } of this.#scenario.events) {
      const pod = this.#pods.get(obj.replace("Pod/", ""));
      const node = / to (\S+)$/.exec(message)?.[1];
      if (reason === "Scheduled" && pod !== undefined && pod.metadata.name !== decided && isWaiting(pod))
        this.#schedule(pod, node);
    }
  }

  /** Tries the pods that still wait once more, as the queue does when the cluster has changed. */
  settle(): string | undefined {
    for (const [name, pod] of this.#pods) if (pod.metadata.deletionTimestamp !== undefined) this.#deletePod(name);
    for (const final of this.#scenario.finalPods) {
      const pod = this.#pods.get(final.name);
      if (pod === undefined || !isWaiting(pod) || this.#isSettled(final)) continue;
      const mismatch = this.#schedule(pod, (final.node ?? "") === "" ? undefined : final.node);
      if (mismatch !== undefined) return mismatch;
    }
    return undefined;
  }

  /** Whether the recorded Pod is also pending, with the same last message. */
  #isSettled({ name, node, conditions }: Scenario["finalPods"][number]): boolean {
    const message = conditions?.find(({ type, status }) => type === "PodScheduled" && status === "False")?.message;
    return (node ?? "") === "" && (message === undefined || this.messages.get(name)?.at(-1) === message);
  }

  #changeCluster(step: SchedulerStep): void {
    const { cordon, uncordon, taint, untaint, t, label, l, images } = step;
    if (cordon !== undefined) this.#editNode(cordon, cordonNode);
    if (uncordon !== undefined) this.#uncordon(uncordon);
    if (taint !== undefined) {
      this.#editNode(taint, (node) => ({
        ...node,
        spec: { ...node.spec, taints: t === undefined ? [] : [...(node.spec.taints ?? []), t] },
      }));
    }
    if (untaint !== undefined) this.#editNode(untaint, (node) => ({ ...node, spec: { ...node.spec, taints: [] } }));
    if (label !== undefined) this.#editNode(label, (node) => withLabels(node, l ?? {}));
    if (images !== undefined) this.#editNode(images, (node) => withImage(node, step));
    if (step.add !== undefined) this.#addNode(nodeOf(step.add, {}, resourcesOf(step.q ?? "")));
    if (step.remove !== undefined) this.#snapshot = changeNode(this.#snapshot, step.remove, undefined);
    if (step.apply !== undefined) this.#apply(step.apply);
    if (step.sh !== undefined) for (const command of step.sh.split(";")) this.#run(command.trim());
  }

  /** A new node has a taint until the node controller has seen that it is ready. */
  #addNode(node: Node): void {
    this.#setNode({
      ...node,
      spec: { ...node.spec, taints: [{ key: "node.kubernetes.io/not-ready", effect: "NoSchedule" }] },
    });
    this.#sayOfWaiting();
    this.#setNode(node);
  }

  /** The taint of a cordoned node goes a moment after the cordon. */
  #uncordon(name: string): void {
    this.#editNode(name, (node) => ({ ...node, spec: edit(node.spec, { unschedulable: undefined }) }));
    this.#sayOfWaiting();
    this.#editNode(name, uncordonNode);
  }

  /** Records a FailedScheduling Event for each pending Pod that still does not fit. */
  #sayOfWaiting(): void {
    for (const pod of this.#pods.values()) {
      if (!isWaiting(pod) || (pod.spec.schedulerName ?? "default-scheduler") !== "default-scheduler") continue;
      const decision = decide(podInfoOf(pod), this.#setting(), stream(7, "scheduler"));
      if (decision.kind === "none") this.#whyNone(pod, decision.search);
    }
  }

  #setNode(node: Node): void {
    this.#snapshot = changeNode(this.#snapshot, node.metadata.name ?? "", node);
  }

  #editNode(name: string, edit: (node: Node) => Node): void {
    const info = nodeNamed(this.#snapshot, name);
    if (info !== undefined) this.#setNode(edit(info.node));
  }

  #addService(service: Service): void {
    const namespaced = { ...service, metadata: { ...service.metadata, namespace: this.#namespace } };
    this.#collections = {
      ...this.#collections,
      services: set(this.#collections.services, keyOf(namespaced), namespaced),
    };
  }

  #addNamespace(name: string, labels: Readonly<Record<string, string | null>> = {}): void {
    const setLabels = Object.fromEntries(
      Object.entries(labels).filter((pair): pair is [string, string] => pair[1] !== null),
    );
    const namespace: Namespace = {
      metadata: { name, labels: { "kubernetes.io/metadata.name": name, ...setLabels } },
      spec: {},
      status: {},
    };
    this.#collections = { ...this.#collections, namespaces: set(this.#collections.namespaces, name, namespace) };
  }

  #apply(text: string): void {
    const parsed = parseYaml(text);
    if (parsed.kind === "error") throw new Error(parsed.error.message);
    for (const { value } of parsed.documents) this.#store(value as { readonly kind: string });
    this.#sayOfWaiting();
    this.#bindClaims();
  }

  /** Binds the claims with immediate binding, as the volume controller would. */
  #bindClaims(): void {
    for (const claim of values(this.#collections.claims)) {
      const mode = get(this.#collections.storageClasses, claim.spec.storageClassName ?? "")?.volumeBindingMode;
      if (mode === "WaitForFirstConsumer" || isBound(claim)) continue;
      const named = get(this.#collections.volumes, claim.spec.volumeName ?? "");
      const volume = named ?? findVolume(claim, undefined, { collections: this.#collections, taken: new Set() });
      if (volume !== undefined) this.#bindClaim(claim, volume);
    }
  }

  #bindClaim(claim: PersistentVolumeClaim, volume: PersistentVolume): void {
    const bound: PersistentVolumeClaim = {
      ...claim,
      metadata: { ...claim.metadata, annotations: { "pv.kubernetes.io/bind-completed": "yes" } },
      spec: { ...claim.spec, volumeName: volume.metadata.name ?? "" },
    };
    const reference = { namespace: claim.metadata.namespace ?? "", name: claim.metadata.name ?? "" };
    const taken: PersistentVolume = {
      ...volume,
      spec: { ...volume.spec, claimRef: reference },
      status: { phase: "Bound" },
    };
    const { claims, volumes } = this.#collections;
    this.#collections = {
      ...this.#collections,
      claims: set(claims, keyOf(bound), bound),
      volumes: set(volumes, keyOf(taken), taken),
    };
  }

  #store(object: { readonly kind: string }): void {
    const collections = this.#collections;
    if (object.kind === "StorageClass") {
      const resource = object as unknown as StorageClass;
      this.#collections = {
        ...collections,
        storageClasses: set(collections.storageClasses, keyOf(resource), resource),
      };
    } else if (object.kind === "PersistentVolume") {
      const resource: PersistentVolume = { ...(object as unknown as PersistentVolume), status: { phase: "Available" } };
      this.#collections = { ...collections, volumes: set(collections.volumes, keyOf(resource), resource) };
    } else if (object.kind === "PersistentVolumeClaim") {
      const claim = object as unknown as PersistentVolumeClaim;
      const resource = {
        ...claim,
        metadata: { ...claim.metadata, namespace: this.#namespace },
        status: { phase: "Pending" as const },
      };
      this.#collections = { ...collections, claims: set(collections.claims, keyOf(resource), resource) };
    } else if (object.kind === "Service") {
      this.#addService(object as unknown as Service);
    } else if (object.kind === "CSINode") {
      const resource = object as unknown as CSINode;
      this.#collections = { ...collections, csiNodes: set(collections.csiNodes, keyOf(resource), resource) };
    } else if (object.kind === "RuntimeClass") {
      const resource = object as unknown as RuntimeClass;
      this.#runtimes.set(keyOf(resource), resource);
    } else if (object.kind === "PodDisruptionBudget") {
      this.#addBudget(object as unknown as PodDisruptionBudget);
    } else if (WORKLOADS.has(object.kind)) {
      const { metadata, spec } = object as unknown as StatefulSet;
      this.#work({ kind: object.kind, name: metadata.name ?? "", template: spec.template });
    } else if (object.kind === "PriorityClass") {
      const resource = object as unknown as { metadata: { name: string }; value: number; preemptionPolicy?: string };
      this.#priorities.set(resource.metadata.name, {
        value: resource.value,
        policy: resource.preemptionPolicy ?? "PreemptLowerPriority",
      });
    }
  }

  /** The few commands that scenarios use. */
  #run(command: string): void {
    // In `create service clusterip NAME`, the type precedes the name.
    const skipped = ["-n", this.#namespace, "clusterip"];
    const words = wordsOf(command.replaceAll("$NS", this.#namespace)).filter((word) => !skipped.includes(word));
    const [, verb = "", kind = "", name = "", ...rest] = words;
    const option = (flag: string): string | undefined =>
      words.find((word) => word.startsWith(`--${flag}=`))?.slice(flag.length + 3);
    if (verb === "create") this.#create(kind, name, option);
    else if (verb === "delete" && kind.startsWith("pod"))
      for (const podName of [name, ...rest]) this.#deletePod(podName);
    else if (verb === "delete" && kind === "pvc") this.#deleteClaim(name);
    else if (verb === "cordon") this.#editNode(kind, cordonNode);
    else if (verb === "uncordon") this.#uncordon(kind);
    else if (verb === "label") this.#label(kind, name, labelsOf(rest));
    else if (verb === "taint") this.#editNode(name, (node) => rest.reduce(applyTaintArgument, node));
    else if (verb === "patch") this.#patch(kind, name, { text: patchOf(words), isJson: option("type") === "json" });
  }

  #label(kind: string, name: string, labels: Readonly<Record<string, string | null>>): void {
    if (kind.startsWith("node")) this.#editNode(name, (node) => withLabels(node, labels));
    else if (/^(ns|namespaces?)$/.test(kind)) this.#addNamespace(name, labels);
  }

  #create(kind: string, name: string, option: (flag: string) => string | undefined): void {
    if (kind === "priorityclass" || kind === "pc") {
      this.#priorities.set(name, {
        value: Number(option("value")),
        policy: option("preemption-policy") ?? "PreemptLowerPriority",
      });
    } else if (kind === "ns" || kind === "namespace") this.#addNamespace(name);
    else if (kind === "pdb") this.#addBudget(budgetNamed(name, option));
    else if (kind.startsWith("deploy")) this.#work(deploymentNamed(name, option("image")));
    else if (/^(svc|service)$/.test(kind)) this.#addService(serviceNamed(name));
  }

  #patch(kind: string, name: string, { text, isJson }: { readonly text: string; readonly isJson: boolean }): void {
    const patch = JSON.parse(text) as never;
    const patched = <Kind>(object: Kind): Kind => {
      if (!isJson) return applyMergePatch(object, patch) as Kind;
      const result = applyJsonPatch(object, patch);
      return result.kind === "patched" ? (result.value as Kind) : object;
    };
    if (kind.startsWith("node")) this.#editNode(name, patched);
    const pod = kind.startsWith("pod") ? this.#pods.get(name) : undefined;
    if (pod !== undefined) this.#pods.set(name, patched(pod));
  }

  #addBudget({ metadata, spec }: Pick<PodDisruptionBudget, "metadata" | "spec">): void {
    const status = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
    const budget: PodDisruptionBudget = { metadata: { ...metadata, namespace: this.#namespace }, spec, status };
    this.#collections = {
      ...this.#collections,
      disruptionBudgets: set(this.#collections.disruptionBudgets, keyOf(budget), budget),
    };
  }

  /** Updates the status of each budget, as the disruption controller would. */
  #countBudgets(): void {
    for (const budget of values(this.#collections.disruptionBudgets)) {
      const { selector, minAvailable, maxUnavailable = 0 } = budget.spec;
      const protects = selectorOfObject(selector);
      const healthy = [...this.#pods.values()].filter(
        ({ metadata, spec }) => spec.nodeName !== undefined && matchesLabels(protects, metadata.labels),
      ).length;
      const disruptionsAllowed = Math.max(
        minAvailable === undefined ? Number(maxUnavailable) : healthy - Number(minAvailable),
        0,
      );
      const counted = {
        ...budget,
        status: { ...budget.status, currentHealthy: healthy, disruptionsAllowed, expectedPods: healthy },
      };
      this.#collections = {
        ...this.#collections,
        disruptionBudgets: set(this.#collections.disruptionBudgets, keyOf(budget), counted),
      };
    }
  }

  /** The pods of a workload come at once; they are scheduled in the order in which their scores were recorded. */
  #work({ kind, name, template }: Workload): void {
    const scored = Object.keys(this.#scenario.scores).map((key) => key.slice(key.indexOf("/") + 1));
    const all = [...new Set([...scored, ...this.#scenario.finalPods.map((pod) => pod.name)])].filter((podName) =>
      podName.startsWith(`${name}-`),
    );
    const owner = kind === "Deployment" ? (all[0]?.replace(/-[^-]*$/, "") ?? name) : name;
    const labels = template.metadata?.labels ?? {};
    const metadata = { name: owner, namespace: this.#namespace };
    const owning = { metadata, spec: { selector: { matchLabels: labels } }, status: { replicas: 0 } };
    const ownerKind = kind === "Deployment" ? "ReplicaSet" : kind;
    const { replicaSets, statefulSets } = this.#collections;
    if (ownerKind === "ReplicaSet")
      this.#collections = { ...this.#collections, replicaSets: set(replicaSets, keyOf(owning), owning) };
    if (ownerKind === "StatefulSet")
      this.#collections = {
        ...this.#collections,
        statefulSets: set(statefulSets, keyOf(owning), owning as unknown as StatefulSet),
      };
    const ownerReferences = [{ apiVersion: "apps/v1", kind: ownerKind, name: owner, uid: "x", controller: true }];
    for (const podName of all) {
      const pod = this.#admitted({
        metadata: { name: podName, namespace: this.#namespace, labels, ownerReferences },
        spec: template.spec ?? { containers: [] },
        status: {},
      });
      this.#pods.set(podName, pod);
      const mismatch = this.#schedule(pod, this.#scenario.finalPods.find((final) => final.name === podName)?.node);
      if (mismatch !== undefined) throw new Error(mismatch);
    }
  }

  /** A claim in use stays until its pod has gone. */
  #deleteClaim(name: string): void {
    const { claims } = this.#collections;
    const key = `${this.#namespace}/${name}`;
    const claim = get(claims, key);
    if (claim === undefined) return;
    const terminating = { ...claim, metadata: { ...claim.metadata, deletionTimestamp: STARTED } };
    this.#collections = { ...this.#collections, claims: set(claims, key, terminating) };
  }

  #deletePod(name: string): void {
    const pod = this.#pods.get(name);
    if (pod === undefined) return;
    const node = nodeNamed(this.#snapshot, pod.spec.nodeName ?? "");
    if (node !== undefined) this.#snapshot = replaceNode(this.#snapshot, withoutPod(node, podInfoOf(pod)));
    this.#pods.delete(name);
  }

  #createPod(step: SchedulerStep, spec: Pod): string | undefined {
    const pod = this.#admitted(spec);
    this.#pods.set(step.pod ?? "", pod);
    if ((pod.spec.nodeName ?? "") !== "") {
      this.#place(pod, pod.spec.nodeName ?? "");
      return undefined;
    }
    if ((pod.spec.schedulerName ?? "default-scheduler") !== "default-scheduler" || step.none === true) return undefined;
    if (step.node !== undefined) return this.#schedule(pod, step.node);
    if ((pod.spec.schedulingGates ?? []).length > 0) return undefined;
    const mismatch = this.#schedule(pod, undefined);
    if (mismatch !== undefined) return mismatch;
    const messages = this.messages.get(step.pod ?? "") ?? [];
    return messages.includes(step.message ?? "")
      ? undefined
      : difference(step.message, messages.at(-1), `message of ${step.pod}`);
  }

  /** Applies the defaulting and admission that affect scheduling. */
  #admitted({ metadata, spec, status }: Pod): Pod {
    const priority = this.#priorities.get(spec.priorityClassName ?? "");
    const { overhead, scheduling } = this.#runtimes.get(spec.runtimeClassName ?? "") ?? {};
    const withRequests = (containers: Pod["spec"]["containers"]): Pod["spec"]["containers"] =>
      containers.map((container) => {
        const { limits, requests } = container.resources ?? {};
        return limits === undefined
          ? container
          : { ...container, resources: { ...container.resources, requests: { ...limits, ...requests } } };
      });
    const admitted = {
      ...spec,
      containers: withRequests(spec.containers).map((container) =>
        spec.hostNetwork === true ? withHostPorts(container) : container,
      ),
      ...(spec.initContainers === undefined ? {} : { initContainers: withRequests(spec.initContainers) }),
      ...(overhead === undefined ? {} : { overhead: overhead.podFixed }),
      ...(scheduling === undefined ? {} : withScheduling(spec, scheduling)),
      ...(priority === undefined ? {} : { priority: priority.value, preemptionPolicy: priority.policy as "Never" }),
    };
    return {
      metadata: { namespace: this.#namespace, ...metadata },
      spec: selectByLabelKeys(admitted, metadata.labels) as Pod["spec"],
      status: status ?? {},
    };
  }

  #place(pod: Pod, node: string): void {
    const placed: Pod = {
      ...pod,
      spec: { ...pod.spec, nodeName: node },
      status: { phase: "Running", startTime: STARTED },
    };
    this.#pods.set(pod.metadata.name ?? "", placed);
    this.#putOnNode(placed);
  }

  /** A nominated Pod reserves room on its node while its victims terminate. */
  #nominations(): Nominations {
    const found = new Map<string, PodInfo[]>();
    for (const pod of this.#pods.values()) {
      const node = pod.status.nominatedNodeName ?? "";
      if (node !== "" && isWaiting(pod)) found.set(node, [...(found.get(node) ?? []), podInfoOf(pod)]);
    }
    return found;
  }

  #setting(): CycleContext {
    this.#countBudgets();
    return {
      plugins: defaultPlugins,
      cluster: { snapshot: this.#snapshot, collections: this.#collections },
      nominations: this.#nominations(),
      start: 0,
      percentageOfNodesToScore: 0,
    };
  }

  /** Schedules the Pod, and breaks ties as in the recording. */
  #schedule(pod: Pod, recorded: string | undefined): string | undefined {
    this.#dropLeftovers(pod.metadata.name ?? "");
    const info = podInfoOf(pod);
    const setting = this.#setting();
    const decision = decide(info, setting, stream(7, "scheduler"));
    if (decision.kind === "none") return this.#refuse(pod, decision.search, recorded);
    const name = pod.metadata.name ?? "";
    if (recorded === undefined) return `${name}: expected no node, got ${decision.node}`;
    const best = decision.scores.nodes.length === 0 ? [decision.node] : bestOf(decision.scores);
    if (!best.includes(recorded))
      return `${name}: expected ${recorded}, got ${best.join(" or ")} ${JSON.stringify(tableOf(decision))}`;
    if (decision.scores.nodes.length > 0) this.scores.set(`${pod.metadata.namespace}/${name}`, tableOf(decision));
    this.#bind(pod, recorded);
    return undefined;
  }

  #bind(pod: Pod, node: string): void {
    const info = nodeNamed(this.#snapshot, node);
    const name = pod.metadata.name ?? "";
    if (info !== undefined) {
      for (const { claim, volume } of volumePlanOf(podInfoOf(pod), info, this.#setting().cluster).bindings) {
        this.#bindClaim(claim, volume);
      }
    }
    this.events.push(`Normal Scheduled Pod/${name}: Successfully assigned ${keyOf(pod)} to ${node}`);
    this.#place(pod, node);
  }

  #refuse(pod: Pod, found: FilterResult, recorded: string | undefined): string | undefined {
    const name = pod.metadata.name ?? "";
    const { message, preemption } = this.#whyNone(pod, found);
    this.messages.set(name, [...(this.messages.get(name) ?? []), message]);
    if (preemption?.kind !== "nominated")
      return recorded === undefined ? undefined : `${name}: expected ${recorded}, got ${message}`;
    if (recorded === undefined) return this.#waitForVictims(pod, preemption);
    if (!preemption.ties.includes(recorded)) {
      return `${name}: expected ${recorded}, got room by preemption on ${preemption.ties.join(" or ")}`;
    }
    return this.#evict(pod, { found, recorded });
  }

  #whyNone(pod: Pod, found: FilterResult): { readonly message: string; readonly preemption: Preemption | undefined } {
    const name = pod.metadata.name ?? "";
    const setting = this.#setting();
    const info = podInfoOf(pod);
    const preemption =
      found.refusal === undefined
        ? preempt(info, { found, setting, prng: stream(7, "scheduler"), epochMillis: EPOCH })
        : undefined;
    const message = unschedulableMessage(found, preemption, this.#snapshot.nodes.length);
    this.events.push(`Warning FailedScheduling Pod/${name}: ${message}`);
    return { message, preemption };
  }

  /** The victims take their time: meanwhile the pod is nominated, and another attempt says that it waits for them. */
  #waitForVictims(
    pod: Pod,
    { node, victims }: Extract<Preemption, { readonly kind: "nominated" }>,
  ): string | undefined {
    const condition = { type: "DisruptionTarget", status: "True", reason: "PreemptionByScheduler" };
    for (const { pod: victim } of victims) {
      const terminating: Pod = {
        ...victim,
        metadata: { ...victim.metadata, deletionTimestamp: STARTED },
        status: { ...victim.status, conditions: [condition] },
      };
      this.events.push(`Normal Preempted Pod/${victim.metadata.name}: Preempted by pod UID on node ${node}`);
      this.#pods.set(victim.metadata.name ?? "", terminating);
      this.#putOnNode(terminating);
    }
    const nominated: Pod = { ...pod, status: { ...pod.status, nominatedNodeName: node } };
    this.#pods.set(pod.metadata.name ?? "", nominated);
    return this.#schedule(nominated, undefined);
  }

  /** Tries seeds until preemption picks the recorded node among equal candidates. */
  #evict(
    pod: Pod,
    { found, recorded }: { readonly found: FilterResult; readonly recorded: string },
  ): string | undefined {
    for (let seed = 0; seed < 1000; seed++) {
      const preemption = preempt(podInfoOf(pod), {
        found,
        setting: this.#setting(),
        prng: stream(seed, "scheduler"),
        epochMillis: EPOCH,
      });
      if (preemption.kind !== "nominated" || preemption.node !== recorded) continue;
      for (const victim of preemption.victims) {
        this.events.push(`Normal Preempted Pod/${victim.pod.metadata.name}: Preempted by pod UID on node ${recorded}`);
        this.#deletePod(victim.pod.metadata.name ?? "");
      }
      return this.#schedule({ ...pod, status: { ...pod.status, nominatedNodeName: recorded } }, recorded);
    }
    return `${pod.metadata.name}: chance never chose ${recorded}`;
  }
}

function tableOf(
  decision: Extract<Decision, { readonly kind: "chosen" }>,
): Readonly<Record<string, Readonly<Record<string, number>>>> {
  const rows = rowsOf(decision.scores).map(({ node, scores, total }) => {
    const cells = scores.map(({ plugin, weighted }) => [plugin, weighted] as const);
    return [node, { ...Object.fromEntries(cells), TOTAL: total }] as const;
  });
  return Object.fromEntries(rows);
}

function withHostPorts(container: Pod["spec"]["containers"][number]): Pod["spec"]["containers"][number] {
  const { ports } = container;
  return ports === undefined
    ? container
    : { ...container, ports: ports.map((port) => ({ hostPort: port.containerPort, ...port })) };
}

interface Workload {
  readonly kind: string;
  readonly name: string;
  readonly template: StatefulSet["spec"]["template"];
}

const WORKLOADS: ReadonlySet<string> = new Set(["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"]);

/** As `kubectl create deployment` makes it. */
function deploymentNamed(name: string, image = "nginx"): Workload {
  return {
    kind: "Deployment",
    name,
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image }] } },
  };
}

/** As `kubectl create pdb` makes it. */
function budgetNamed(
  name: string,
  option: (flag: string) => string | undefined,
): Pick<PodDisruptionBudget, "metadata" | "spec"> {
  const [key = "", value = ""] = (option("selector") ?? "").split("=");
  const minAvailable = option("min-available");
  const maxUnavailable = option("max-unavailable");
  const amount =
    minAvailable === undefined
      ? { maxUnavailable: Number(maxUnavailable ?? "0") }
      : { minAvailable: Number(minAvailable) };
  return { metadata: { name }, spec: { selector: { matchLabels: { [key]: value } }, ...amount } };
}

/** As `kubectl create service` makes it. */
function serviceNamed(name: string): Service {
  return { metadata: { name }, spec: { selector: { app: name } }, status: {} };
}

/** Merges a RuntimeClass's node selector and tolerations into the Pod's. */
function withScheduling(
  spec: Pod["spec"],
  { nodeSelector, tolerations = [] }: NonNullable<RuntimeClass["scheduling"]>,
): Partial<Pod["spec"]> {
  return {
    nodeSelector: { ...spec.nodeSelector, ...nodeSelector },
    tolerations: [...(spec.tolerations ?? []), ...tolerations],
  };
}

function isWaiting({ spec }: Pod): boolean {
  return (spec.nodeName ?? "") === "" && (spec.schedulingGates ?? []).length === 0;
}

/** `key=value:Effect` puts a taint on the node, `key-` takes all of that key away. */
function applyTaintArgument(node: Node, word: string): Node {
  const [, key = "", value = "", effect = "", minus] = /^([^=:]+?)(?:=([^:]*))?(?::(\w+?))?(-)?$/.exec(word) ?? [];
  const otherTaints = (node.spec.taints ?? []).filter(
    (taint) => taint.key !== key || (effect !== "" && taint.effect !== effect),
  );
  const taint = { key, ...(value === "" ? {} : { value }), effect: effect as "NoSchedule" };
  return { ...node, spec: { ...node.spec, taints: minus === undefined ? [...otherTaints, taint] : otherTaints } };
}

const CORDON_TAINT: Taint = { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" };

/** The node controller adds the taint to a cordoned node at once. */
function cordonNode(node: Node): Node {
  return { ...node, spec: { ...node.spec, unschedulable: true, taints: [...(node.spec.taints ?? []), CORDON_TAINT] } };
}

function uncordonNode(node: Node): Node {
  const { unschedulable: _, taints, ...spec } = node.spec;
  return { ...node, spec: { ...spec, taints: (taints ?? []).filter(({ key }) => key !== CORDON_TAINT.key) } };
}

/** The words of a shell line; quotes keep blanks together. */
function wordsOf(line: string): readonly string[] {
  const words = line.match(/(?:[^\s"']+|"(?:[^"\\]|\\.)*"|'[^']*')+/g) ?? [];
  return words.map((word) =>
    word.replace(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g, (_, double?: string, single?: string) => double ?? single ?? ""),
  );
}

/** `zone=a` sets, `zone-` removes. */
function labelsOf(words: readonly string[]): Readonly<Record<string, string | null>> {
  return Object.fromEntries(
    words
      .filter((word) => !word.startsWith("--"))
      .map((word) => (word.endsWith("-") ? [word.slice(0, -1), null] : (word.split("=", 2) as [string, string]))),
  );
}

function patchOf(words: readonly string[]): string {
  const flag = words.findIndex((word) => word === "-p" || word === "--patch");
  if (flag >= 0) return words[flag + 1] ?? "{}";
  return words.find((word) => /^(-p=|--patch=)/.test(word))?.replace(/^(-p=|--patch=)/, "") ?? "{}";
}

function withLabels(node: Node, changes: Readonly<Record<string, string | null>>): Node {
  const labels: Record<string, string> = { ...node.metadata.labels };
  for (const [key, value] of Object.entries(changes)) {
    if (value === null) delete labels[key];
    else labels[key] = value;
  }
  return { ...node, metadata: { ...node.metadata, labels } };
}

function withImage(node: Node, { name, size }: SchedulerStep): Node {
  const images = name === undefined ? [] : [...(node.status.images ?? []), { names: [name], sizeBytes: size ?? 0 }];
  return { ...node, status: { ...node.status, images } };
}

/** `cpu=4&mem=8Gi&pods=2` */
function resourcesOf(query: string): Readonly<Record<string, string>> {
  const words = query.split("&").map((word) => word.split("=").map(decodeURIComponent));
  return Object.fromEntries(
    words.flatMap(([key = "", value]) => (value === undefined ? [] : [[key === "mem" ? "memory" : key, value]])),
  );
}
