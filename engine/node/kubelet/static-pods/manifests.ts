// After kubernetes v1.36 pkg/kubelet/config file.go and common.go; not modelled: manifests from a URL, defaults of probes beyond the prober's own.
import type { Draft } from "../../../api/object.ts";
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { rfc3339Micro } from "../../../foundations/formats/time.ts";
import { upgradeProbes, withFormerProbes } from "../../../api/kubeadm/former-probes.ts";
import { readStaticPod } from "../../../api/static-pod.ts";
import { checkResourcesFit } from "../admission.ts";
import { recordPodEvent } from "../record-event.ts";
import { stream, uint32At } from "../../../foundations/kernel/prng.ts";
import { forEach, get, has, remove, set, values } from "../../../foundations/kernel/sorted-map.ts";
import type { KubeletState, KubeletTurn, StaticPod } from "../state.ts";
import { createPodWorker, removeWorker, updateWorker } from "../pod-worker/worker.ts";
import { fullNameOf } from "./static-pods.ts";

/**
 * A file in `/etc/kubernetes/manifests` was written, or removed if `text` is absent. inotify reports it immediately.
 */
export interface ManifestChange {
  readonly kind: "manifest";
  readonly file: string;
  readonly text?: string;
}

/** Source: the kubelet's fileCheckFrequency. */
const FILE_CHECK_MILLIS = 20_000;

/**
 * Replaces the static Pod that a file defined with the one that it defines now. Static Pods are stored by name, so the
 * file also replaces another file's Pod of that name, until the kubelet next lists the directory.
 */
export function receiveManifest(turn: KubeletTurn, { file, text }: ManifestChange): void {
  if (isIgnored(file)) return;
  const before = turn.state.manifests;
  const manifests = text === undefined ? remove(before, file) : set(before, file, text);
  turn.state = { ...turn.state, manifests };
  storeStaticPod(turn, file, text === undefined ? undefined : podOfManifest(turn, file, text));
  if (hasDuplicateNames(before) || hasDuplicateNames(manifests)) scheduleFileCheck(turn);
}

function hasDuplicateNames(manifests: KubeletState["manifests"]): boolean {
  const names = values(manifests).flatMap((text) => {
    const parsed = readStaticPod("", text);
    return "pod" in parsed ? [`${parsed.pod.metadata.namespace ?? "default"}/${parsed.pod.metadata.name}`] : [];
  });
  return new Set(names).size < names.length;
}

/** Only a check that can change something takes a step. */
function scheduleFileCheck({ state, now, effects }: KubeletTurn): void {
  const at = now + FILE_CHECK_MILLIS - ((now - state.startedAt) % FILE_CHECK_MILLIS);
  effects.push({ kind: "wake", key: "file-check", at });
}

function storeStaticPod(turn: KubeletTurn, file: string, pod: Pod | undefined): void {
  const uid = pod?.metadata.uid ?? "";
  forEach(turn.state.staticPods, (other, otherUid) => {
    const isReplaced = other.file === file || (pod !== undefined && fullNameOf(other.pod) === fullNameOf(pod));
    if (isReplaced && otherUid !== uid) dropStaticPod(turn, otherUid);
  });
  if (pod === undefined || has(turn.state.staticPods, uid)) return;
  // A static Pod may preempt other Pods, so it is refused only if it does not fit on an empty node.
  const rejection = checkResourcesFit(pod, { atMost: 0, list: () => [] }, turn.state.settings);
  if (rejection !== undefined) return recordPodEvent(turn, pod, { type: "Warning", ...rejection });
  turn.state = { ...turn.state, staticPods: set(turn.state.staticPods, uid, { file, pod }) };
  createPodWorker(turn, pod);
  updateWorker(turn, uid);
}

/** Source: config/file.go extractFromDir skips names that start with a dot, and does not descend into directories. */
function isIgnored(file: string): boolean {
  return file.startsWith(".") || file.includes("/");
}

/** The whole static Pod directory, as a kubelet finds it after a restart: texts by file name. */
export interface ManifestListing {
  readonly kind: "manifests";
  readonly files: Readonly<Record<string, string>>;
}

export function receiveListing(turn: KubeletTurn, { files }: ManifestListing): void {
  const known = turn.state.manifests;
  forEach(known, (_, file) => {
    if (!Object.hasOwn(files, file)) receiveManifest(turn, { kind: "manifest", file });
  });
  for (const [file, text] of Object.entries(files))
    if (get(known, file) !== text) receiveManifest(turn, { kind: "manifest", file, text });
}

/** Loads all manifests, which needs no API server. Of several files with one Pod's name, the last in order wins. */
export function readManifests(turn: KubeletTurn): void {
  const byName = new Map<string, StaticPod>();
  forEach(turn.state.manifests, (text, file) => {
    const pod = isIgnored(file) ? undefined : podOfManifest(turn, file, text);
    if (pod !== undefined) byName.set(fullNameOf(pod), { file, pod });
  });
  for (const { file, pod } of byName.values()) {
    const isStopping = values(turn.state.workers).some(({ uid, isRemoved }) => isRemoved && uid === pod.metadata.uid);
    if (isStopping) scheduleFileCheck(turn);
    else storeStaticPod(turn, file, pod);
  }
}

function dropStaticPod(turn: KubeletTurn, uid: string): void {
  turn.state = { ...turn.state, staticPods: remove(turn.state.staticPods, uid) };
  removeWorker(turn, uid);
}

/** Parses a manifest. If it is invalid, adds a note to the trace and returns undefined. */
function podOfManifest(turn: KubeletTurn, file: string, text: string): Pod | undefined {
  const parsed = readStaticPod(`/etc/kubernetes/manifests/${file}`, text);
  if ("pod" in parsed) return withDefaults(turn, { file, text, pod: parsed.pod });
  turn.effects.push({ kind: "note", note: { reason: "ManifestRefused", facts: { file, message: parsed.problem } } });
  return undefined;
}

/** Source: config/common.go applyDefaults; the defaults of the API for what the kubelet reads, pkg/apis/core/v1/defaults.go. */
function withDefaults(
  turn: KubeletTurn,
  from: { readonly file: string; readonly text: string; readonly pod: Draft<Pod> },
): Pod {
  const { state, now } = turn;
  const { name: nodeName, ip } = state.settings.node;
  const { metadata, spec } = from.pod;
  // Pods start in the order of their UIDs, and the tokens and generated names in stored answers depend on that order.
  const uid = metadata.uid ?? hashOf(`host:${nodeName}\nfile:${from.file}\n${withFormerProbes(from.text, ip)}`);
  const seenAt = rfc3339Micro(state.epochMillis + now).replace(/\.?0+Z$/, "Z");
  const annotations = {
    ...metadata.annotations,
    "kubernetes.io/config.hash": uid,
    "kubernetes.io/config.seen": seenAt,
    "kubernetes.io/config.source": "file",
  };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...metadata,
      name: `${metadata.name ?? ""}-${nodeName}`.toLowerCase(),
      namespace: metadata.namespace ?? "default",
      uid,
      annotations,
    },
    spec: {
      restartPolicy: "Always",
      terminationGracePeriodSeconds: 30,
      dnsPolicy: "ClusterFirst",
      schedulerName: "default-scheduler",
      ...spec,
      nodeName,
      containers: spec.containers.map(upgradeProbes).map(withContainerDefaults),
      ...(spec.initContainers === undefined ? {} : { initContainers: spec.initContainers.map(withContainerDefaults) }),
      tolerations: [...(spec.tolerations ?? []), { operator: "Exists", effect: "NoExecute" }],
    },
    status: { phase: "Pending" },
  };
}

function withContainerDefaults(container: Container): Container {
  const image = container.image ?? "";
  const isLatest = /(?:^|\/)[^/:@]+(?::latest)?$/.test(image);
  return {
    imagePullPolicy: isLatest ? "Always" : "IfNotPresent",
    terminationMessagePath: "/dev/termination-log",
    terminationMessagePolicy: "File",
    ...container,
  };
}

/** A deterministic hash of 32 hexadecimal digits, in place of upstream's MD5. */
function hashOf(text: string): string {
  const { key } = stream(0, text);
  let hash = "";
  for (let word = 0; word < 4; word++) hash += uint32At(key, word).toString(16).padStart(8, "0");
  return hash;
}
