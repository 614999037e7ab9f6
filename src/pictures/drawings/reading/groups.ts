// Reads the Pods of an application.
import { containerPorts, objectAt, podStatusCell, type Stored, type World } from "@workbook/engine";
import type { AppOptions } from "@workbook/labs";
import { listObjects } from "./lookup.ts";
import type { GroupMark, PodMark } from "./marks.ts";

export const WORKLOADS: readonly { readonly kind: string; readonly group: string; readonly plural: string }[] = [
  { kind: "Deployment", group: "apps", plural: "deployments" },
  { kind: "StatefulSet", group: "apps", plural: "statefulsets" },
  { kind: "DaemonSet", group: "apps", plural: "daemonsets" },
  { kind: "ReplicationController", group: "", plural: "replicationcontrollers" },
];

const HASH_LABEL = "pod-template-hash";

/** The name of a Pod's workload, or its own. */
export function appNameOf({ metadata: { name, labels = {}, ownerReferences = [] } }: Stored.Pod): string {
  const owner = ownerReferences[0]?.name;
  if (owner === undefined) return name;
  return labels[HASH_LABEL] === undefined ? owner : owner.replace(/-[^-]+$/, "");
}

/** Generated names have no vowels, and no 0, 1 or 3. */
const GENERATED = "[bcdfghjklmnpqrstvwxz2456789]";
/** What controllers add to a name: a number or a template's hash, then five random characters. */
const SUFFIX = new RegExp(`^(?:-\\d+|-${GENERATED}{6,10})?(?:-${GENERATED}{5})?$`);

/** Whether a name is the app's, or was generated from it. The trace has an object's name, but not its owner. */
export function isOfApp(name: string | undefined, app: string): boolean {
  return name !== undefined && name.startsWith(app) && SUFFIX.test(name.slice(app.length));
}

/** From the oldest to the newest, with those that are being deleted. */
export function allPodsOf(world: World, { name, namespace = "default" }: AppOptions): readonly Stored.Pod[] {
  const createdOf = ({ metadata }: Stored.Pod): number => Date.parse(metadata.creationTimestamp);
  return listObjects(world, "pods", namespace)
    .filter((pod) => appNameOf(pod) === name)
    .toSorted((one, other) => createdOf(one) - createdOf(other));
}

export function isLasting({ metadata }: Stored.Pod): boolean {
  return metadata.deletionTimestamp === undefined;
}

export function hasCondition(object: Stored.Pod | Stored.Node | undefined, wanted: string): boolean {
  return object?.status?.conditions?.some(({ type, status }) => type === wanted && status === "True") === true;
}

export function isReadyAndLasting(pod: Stored.Pod): boolean {
  return isLasting(pod) && hasCondition(pod, "Ready");
}

export function workloadOf(world: World, { name, namespace = "default" }: AppOptions): Stored.Deployment | undefined {
  const found = WORKLOADS.map(({ group, plural }) => objectAt(world, { group, plural, namespace, name }));
  return found.find((object) => object !== undefined) as Stored.Deployment | undefined;
}

export function groupOf(world: World, app: AppOptions): GroupMark {
  const { name, namespace = "default", absent = false } = app;
  const workload = workloadOf(world, app);
  const objects = allPodsOf(world, app);
  const lasting = objects.filter(isLasting);
  const wantedPods = absent ? 0 : (app.replicas ?? Math.max(1, workload?.spec.replicas ?? 1));
  const isCounted = absent || app.replicas !== undefined;
  const present = objects.map((pod) => podMarkOf(pod, app.image, isCounted && lasting.indexOf(pod) >= wantedPods));
  const missing: PodMark = { state: "missing", status: "", isUnwanted: false };
  const pods = [...present, ...Array.from({ length: Math.max(0, wantedPods - lasting.length) }, () => missing)];
  const isGood = pods.every(({ state, isUnwanted }) => state === "stopping" || (state === "ready" && !isUnwanted));
  const kind = WORKLOADS.find(({ group, plural }) => objectAt(world, { group, plural, namespace, name }))?.kind;
  return {
    name,
    namespace,
    kind: kind ?? (objects.length > 0 ? "Pod" : undefined),
    pods,
    wantedPods,
    replicas: workload?.spec.replicas,
    isGood,
  };
}

function podMarkOf(pod: Stored.Pod, wantedImage: string | undefined, isSurplus: boolean): PodMark {
  const status = podStatusCell(pod);
  const image = imageIn(pod.spec, wantedImage);
  return {
    state: stateOf(pod, status),
    status,
    version: wantedImage === undefined ? undefined : (/:([^:/]+)$/.exec(image)?.[1] ?? "latest"),
    image: wantedImage === undefined ? undefined : image.replace(/^.*\/|[:@].*/g, ""),
    isUnwanted: isLasting(pod) && (isSurplus || !isImage(image, wantedImage ?? image)),
  };
}

function stateOf(pod: Stored.Pod, status: string): PodMark["state"] {
  if (!isLasting(pod)) return "stopping";
  if (isReadyAndLasting(pod)) return "ready";
  return /Err|BackOff|OOM|Completed|Invalid|Evicted/.test(status) ? "failing" : "starting";
}

/** The wanted image if a container has it, or else the first one. */
export function imageIn(spec: Stored.Pod["spec"] | undefined, wanted = ""): string {
  const images = (spec?.containers ?? []).map(({ image = "" }) =>
    image.replace(/^(?:docker\.io\/)?(?:library\/)?/, ""),
  );
  return images.find((image) => isImage(image, wanted)) ?? images[0] ?? "";
}

/** A patch release, a variant or a digest of the wanted image counts as that image. */
export function isImage(image: string, wanted: string): boolean {
  return image.startsWith(wanted) && /^(?:$|[.@-])/.test(image.slice(wanted.length));
}

export function pairsOf(labels: Readonly<Record<string, string>> = {}): readonly string[] {
  return Object.entries(labels).map((pair) => pair.join("="));
}

export function pairsWithoutHash(labels?: Readonly<Record<string, string>>): readonly string[] {
  return pairsOf(labels).filter((pair) => !pair.startsWith(`${HASH_LABEL}=`));
}

export function labelsOf(pod: Stored.Pod | undefined): readonly string[] {
  return pairsWithoutHash(pod?.metadata.labels);
}

/** The ports on which a process listens, whatever the manifest declares. */
export function socketsOf(world: World, pod: Stored.Pod | undefined): readonly number[] {
  if (pod === undefined) return [];
  const ports = containerPorts(world, pod.spec.nodeName ?? "", pod.metadata.uid);
  return ports.filter(({ isRefused }) => !isRefused).map(({ port }) => port);
}

export function readyPodsIn(groups: readonly GroupMark[]): number {
  return groups.flatMap(({ pods }) => pods).filter(({ state }) => state === "ready").length;
}

export function isSettled({ pods }: GroupMark): boolean {
  return pods.every(({ state }) => state !== "stopping" && state !== "starting");
}
