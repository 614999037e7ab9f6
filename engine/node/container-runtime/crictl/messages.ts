// CRI messages as crictl prints them: k8s.io/cri-api runtime/v1 api.proto in protojson, which includes default values
// and writes 64-bit numbers as strings.
import { rfc3339Micro } from "../../../foundations/formats/time.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { ImageView } from "../cri.ts";
import type { HostProcess } from "../../os/system/processes.ts";
import { loadStatus } from "../../os/connections/network-configuration.ts";
import { boundPathOf } from "../../os/files/sandbox-files.ts";
import { type Container, type RuntimeState, type Sandbox, sandboxOf } from "../../state.ts";

type Message = Readonly<Record<string, unknown>>;

/** Source: Go's zero time. */
const NEVER = "0001-01-01T00:00:00Z";
const CPU_PERIOD_MICROS = 100_000;

/** Source: Go's RFC3339Nano, which leaves out zeros at the end. */
function dateOf({ epochMillis }: RuntimeState, at: Millis | undefined): string {
  return at === undefined ? NEVER : rfc3339Micro(epochMillis + at).replace(/\.?0+Z$/, "Z");
}

/** Source: pkg/kubelet/kuberuntime/labels.go. */
function labelsOf({ config }: Sandbox): Readonly<Record<string, string>> {
  const { name, namespace, uid } = config;
  return {
    "io.kubernetes.pod.name": name,
    "io.kubernetes.pod.namespace": namespace,
    "io.kubernetes.pod.uid": uid,
  };
}

/** Unlike a container, a sandbox also has its Pod's own labels. */
export function sandboxLabelsOf(sandbox: Sandbox): Readonly<Record<string, string>> {
  const labels = Object.entries({ ...sandbox.config.labels, ...labelsOf(sandbox) });
  return Object.fromEntries(labels.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

const STATES = { created: "CONTAINER_CREATED", running: "CONTAINER_RUNNING", exited: "CONTAINER_EXITED" } as const;

export function containerStatus(state: RuntimeState, container: Container, processes: readonly HostProcess[]): Message {
  const { view, config } = container;
  const sandbox = sandboxOf(state, container);
  const { uid = 0, gid = 0, groups = [0] } = config.user ?? {};
  const pod = sandbox?.config;
  const status = {
    annotations: annotationsOf(container),
    createdAt: dateOf(state, view.createdAt),
    exitCode: view.exitCode,
    finishedAt: dateOf(state, view.finishedAt),
    id: view.id,
    image: { annotations: {}, image: view.image, runtimeHandler: "", userSpecifiedImage: "" },
    imageId: view.imageId.replace(/^.*@/, ""),
    imageRef: view.imageId,
    labels: containerLabelsOf(container, sandbox),
    logPath: `/var/log/pods/${pod?.namespace ?? ""}_${pod?.name ?? ""}_${view.uid}/${view.name}/${view.attempt}.log`,
    message: view.message,
    metadata: { attempt: view.attempt, name: view.name },
    mounts: mountsOf(container, sandbox),
    reason: view.reason,
    resources: { linux: resourcesOf(container) },
    startedAt: dateOf(state, view.startedAt),
    state: STATES[view.state],
    user: { linux: { gid: String(gid), supplementalGroups: groups.map(String), uid: String(uid) } },
  };
  const mainProcess = processes.find(({ within }) => within?.ownPid === 1 && within.container.view.id === view.id);
  const snapshot = { snapshotKey: view.id, snapshotter: "overlayfs", runtimeType: "io.containerd.runc.v2" };
  return { status, info: { pid: mainProcess?.pid ?? 0, removing: false, sandboxID: view.sandbox, ...snapshot } };
}

/**
 * An entry of `crictl ps -o json`, whose fields keep the order of api.proto. Source: containerd
 * internal/cri/server/container_list.go, which lists the image's ID where `inspect` has its name.
 */
export function listedContainer(state: RuntimeState, container: Container): Message {
  const { view } = container;
  const sandbox = sandboxOf(state, container);
  const imageId = view.imageId.replace(/^.*@/, "");
  return {
    id: view.id,
    podSandboxId: view.sandbox,
    metadata: { name: view.name, attempt: view.attempt },
    image: { image: imageId, annotations: {}, userSpecifiedImage: view.requestedImage, runtimeHandler: "" },
    imageRef: imageId,
    state: STATES[view.state],
    createdAt: `${state.epochMillis + view.createdAt}000000`,
    labels: containerLabelsOf(container, sandbox),
    annotations: annotationsOf(container),
    imageId,
  };
}

export function containerLabelsOf({ view }: Container, sandbox: Sandbox | undefined): Readonly<Record<string, string>> {
  return { "io.kubernetes.container.name": view.name, ...(sandbox === undefined ? {} : labelsOf(sandbox)) };
}

/** Source: pkg/kubelet/kuberuntime/labels.go newContainerAnnotations; the hash of the container's definition is not among them here. */
function annotationsOf({ view, config }: Container): Readonly<Record<string, string>> {
  return {
    "io.kubernetes.container.restartCount": String(view.attempt),
    "io.kubernetes.container.terminationMessagePath": config.terminationMessagePath,
    "io.kubernetes.container.terminationMessagePolicy": config.isFallbackToLogs ? "FallbackToLogsOnError" : "File",
  };
}

/** Volumes, and what the kubelet mounts into every container. Source: kubelet_pods.go makeHostsMount, kuberuntime_container.go makeMounts. */
function mountsOf(container: Container, sandbox: Sandbox | undefined): readonly Message[] {
  const { view, config } = container;
  const home = `/var/lib/kubelet/pods/${view.uid}`;
  const volumes = config.mounts.map(({ path, isReadOnly }, index) =>
    mountMessage(path, boundPathOf(container, sandbox, index), isReadOnly),
  );
  return [
    ...volumes,
    mountMessage("/etc/hosts", `${home}/etc-hosts`, false),
    mountMessage(config.terminationMessagePath, `${home}/containers/${view.name}/${view.id.slice(0, 8)}`, false),
  ];
}

function mountMessage(containerPath: string, hostPath: string, readonly: boolean): Message {
  return {
    containerPath,
    gidMappings: [],
    hostPath,
    propagation: "PROPAGATION_PRIVATE",
    readonly,
    recursiveReadOnly: false,
    selinuxRelabel: false,
    uidMappings: [],
  };
}

function resourcesOf({ view, config }: Container): Message {
  const quota = view.cpuLimitMilli === undefined ? 0 : (view.cpuLimitMilli * CPU_PERIOD_MICROS) / 1000;
  return {
    cpuPeriod: String(CPU_PERIOD_MICROS),
    cpuQuota: String(quota),
    cpuShares: String(config.cpuShares ?? 2),
    cpusetCpus: "",
    cpusetMems: "",
    hugepageLimits: [],
    memoryLimitInBytes: String(view.memoryLimitBytes ?? 0),
    memorySwapLimitInBytes: String(view.memoryLimitBytes ?? 0),
    oomScoreAdj: String(config.oomScoreAdjust ?? 0),
    unified: {},
  };
}

export function sandboxStatus(state: RuntimeState, sandbox: Sandbox, processes: readonly HostProcess[]): Message {
  const { view, config } = sandbox;
  const { isHostNetwork, isHostPid = false, isHostIpc = false, isProcessNamespaceShared } = config;
  const podPidMode = isProcessNamespaceShared ? "POD" : "CONTAINER";
  const pid = isHostPid ? "NODE" : podPidMode;
  const options = { ipc: isHostIpc ? "NODE" : "POD", network: isHostNetwork ? "NODE" : "POD", pid, targetId: "" };
  const status = {
    annotations: {},
    createdAt: dateOf(state, view.createdAt),
    id: view.id,
    labels: sandboxLabelsOf(sandbox),
    linux: { namespaces: { options } },
    metadata: { attempt: view.attempt, name: view.name, namespace: view.namespace, uid: view.uid },
    network: { additionalIps: [], ip: isHostNetwork ? "" : view.ip },
    runtimeHandler: config.runtimeHandler ?? "",
    state: view.state === "ready" ? "SANDBOX_READY" : "SANDBOX_NOTREADY",
  };
  const pauseProcess = processes.find(
    (process) => process.within === undefined && process.sandbox?.view.id === view.id,
  );
  const isStopped = view.state !== "ready";
  const processStatus = isStopped ? "deleted" : "running";
  return {
    status,
    info: { pid: pauseProcess?.pid ?? 0, processStatus, netNamespaceClosed: isStopped, snapshotter: "overlayfs" },
  };
}

export function imageStatus(image: ImageView): Message {
  const isPulled = !image.id.startsWith("sha256:");
  const status = {
    id: image.built?.id ?? image.id.replace(/^.*@/, ""),
    pinned: false,
    repoDigests: isPulled ? [image.id] : [],
    repoTags: image.reference.includes("@") ? [] : [image.reference],
    size: String(image.sizeBytes),
    username: image.userName ?? "",
  };
  return { status, info: {} };
}

/** Source: containerd internal/cri/server/status.go; features as test/parity/data/kubelet-kubectl/01-node-real-1 has them. */
export function runtimeInfo(state: RuntimeState): Message {
  const lastCNILoadStatus = loadStatus(state);
  const hasNetwork = lastCNILoadStatus === "OK";
  const condition = (type: string, reason = "", message = ""): Message => ({
    message,
    reason,
    status: reason === "",
    type,
  });
  const networkReason = hasNetwork ? "" : "NetworkPluginNotReady";
  const networkMessage = hasNetwork ? "" : "Network plugin returns error: cni plugin not initialized";
  const conditions = [
    condition("RuntimeReady"),
    condition("NetworkReady", networkReason, networkMessage),
    condition("ContainerdHasNoDeprecationWarnings"),
  ];
  const features = { recursive_read_only_mounts: true, user_namespaces: true };
  return {
    status: { conditions },
    features: { supplemental_groups_policy: true },
    lastCNILoadStatus,
    runtimeHandlers: [{ features }, { features, name: "runc" }],
  };
}
