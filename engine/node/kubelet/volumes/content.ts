// Builds the contents of a Pod's volumes. Follows kubernetes v1.36 pkg/volume/downwardapi, projected, emptydir.
// Not modeled: access modes of claims, and network file systems, which fail with "not simulated".
import { absolutePath } from "../../../foundations/formats/path.ts";
import { claimNameOf } from "../../../api/claim-name.ts";
import type { DownwardAPIVolumeFile, Node, Volume } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { attachedVolumeName, NETWORK_DISK_DRIVER } from "../../../api/network-disk.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import { wholeValue } from "../../../api/quantity.ts";
import { AUTHORITY_CERTIFICATE } from "../../../api/x509/cluster-authority.ts";
import type { VolumeContent } from "../../container-runtime/cri.ts";
import { downwardValue, resourceField } from "../containers/environment.ts";
import { hostPathProblem } from "./host-path.ts";
import type { JobResponse, JobRequest, JobInput } from "../pod-worker/job.ts";
import { keyFiles, modesOf } from "./key-files.ts";

/** "failed" is a setup error that is retried. "unprocessed" means that the volume's claim could not be resolved. */
export type VolumeSetupResult =
  | { readonly kind: "content"; readonly content: VolumeContent }
  | { readonly kind: "failed"; readonly problem: string; readonly volume?: string }
  | { readonly kind: "unattached" }
  | { readonly kind: "unprocessed"; readonly problem: string };

/** Whether a volume follows a source that may change while it is mounted. */
export function hasChangingSource({ configMap, secret, downwardAPI, projected }: Volume): boolean {
  if (projected !== undefined)
    return (projected.sources ?? []).some(
      (it) => it.secret !== undefined || isUserConfigMap(it) || mayChange(it.downwardAPI?.items),
    );
  return configMap !== undefined || secret !== undefined || mayChange(downwardAPI?.items);
}

/** Of a pod's own fields only labels and annotations may change while it runs. */
function mayChange(items: readonly { readonly fieldRef?: { readonly fieldPath: string } }[] | undefined): boolean {
  return (items ?? []).some((it) => /^metadata\.(?:labels|annotations)/.test(it.fieldRef?.fieldPath ?? ""));
}

/** The lifetime of the volume's service account token, if it has one. */
export function tokenSeconds({ projected }: Volume): number | undefined {
  const source = projected?.sources?.find((it) => it.serviceAccountToken !== undefined)?.serviceAccountToken;
  return source === undefined ? undefined : (source.expirationSeconds ?? 3600);
}

/** Whether the kubelet itself writes what is in the volume. */
export function isWrittenByKubelet({ configMap, secret, downwardAPI, projected }: Volume): boolean {
  return configMap !== undefined || secret !== undefined || downwardAPI !== undefined || projected !== undefined;
}

export function* volumeContent(input: JobInput, volume: Volume): Generator<JobRequest, VolumeSetupResult, JobResponse> {
  const claim = claimNameOf(input.pod.metadata.name, volume);
  if (claim !== undefined) return yield* claimContent(input.pod, volume.name, claim);
  const content = yield* plainContent(input, volume);
  if (typeof content === "string") return { kind: "failed", problem: content };
  if (!isWrittenByKubelet(volume)) return { kind: "content", content: { ...content, ...pluginOf(volume) } };
  // Only ConfigMap files are stored on disk. pkg/volume/secret, downwardapi and projected use memory.
  const isInMemory = volume.configMap === undefined;
  return { kind: "content", content: { ...content, ...pluginOf(volume), isReplaced: true, isInMemory } };
}

/** Source: the plugins' names, pkg/volume: `kubernetes.io/configmap` and so on. */
const PLUGINS: Readonly<Record<string, string>> = {
  configMap: "configmap",
  downwardAPI: "downward-api",
  emptyDir: "empty-dir",
  projected: "projected",
  secret: "secret",
};

function pluginOf(volume: Volume): Pick<VolumeContent, "plugin"> {
  const [plugin] = Object.keys(volume).flatMap((key) => PLUGINS[key] ?? []);
  return plugin === undefined ? {} : { plugin };
}

function* plainContent(input: JobInput, volume: Volume): Generator<JobRequest, VolumeContent | string, JobResponse> {
  const { pod } = input;
  const { name, emptyDir, hostPath, configMap, secret, downwardAPI, csi } = volume;
  if (emptyDir !== undefined) {
    const { sizeLimit, medium } = emptyDir;
    const limit = sizeLimit === undefined ? {} : { sizeLimitBytes: wholeValue(sizeLimit) };
    return { name, files: {}, ...limit, isInMemory: medium === "Memory" };
  }
  if (hostPath !== undefined)
    return (yield* hostPathProblem(hostPath, pod)) ?? { name, files: {}, hostPath: absolutePath("/", hostPath.path) };
  if (configMap !== undefined)
    return yield* keyFiles(pod, name, { kind: "configmaps", source: configMap.name ?? "", ...configMap });
  if (secret !== undefined)
    return yield* keyFiles(pod, name, { kind: "secrets", source: secret.secretName ?? "", ...secret });
  if (downwardAPI !== undefined) return downwardContent(input, name, downwardAPI);
  if (volume.projected !== undefined) return yield* projectedContent(input, name, volume.projected);
  if (volume.image !== undefined) return { name, files: {}, image: volume.image.reference ?? "" };
  // Source: pkg/volume/csi/csi_mounter.go SetUpAt: no driver can register here.
  if (csi !== undefined)
    return `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${csi.driver} not found in the list of registered CSI drivers`;
  const type = Object.keys(volume).find((key) => key !== "name") ?? "emptyDir";
  return `not simulated: volumes of the type ${type}`;
}

function downwardContent(
  input: JobInput,
  name: string,
  {
    items = [],
    defaultMode,
  }: { readonly items?: readonly DownwardAPIVolumeFile[]; readonly defaultMode?: number | undefined },
): VolumeContent {
  const text = ({ fieldRef, resourceFieldRef }: DownwardAPIVolumeFile): string =>
    resourceFieldRef === undefined
      ? (downwardValue(input.pod, fieldRef?.fieldPath ?? "", undefined) ?? "")
      : resourceField(input, undefined, resourceFieldRef);
  const files = Object.fromEntries(items.map((item) => [item.path, text(item)]));
  return { name, files, ...modesOf(items, defaultMode) };
}

type Projection = NonNullable<NonNullable<Volume["projected"]>["sources"]>[number];

interface TokenRequest {
  readonly status?: { readonly token?: string };
}

/** Merges the files of all sources into one directory. */
function* projectedContent(
  input: JobInput,
  name: string,
  { sources, defaultMode }: NonNullable<Volume["projected"]>,
): Generator<JobRequest, VolumeContent | string, JobResponse> {
  let files: Record<string, string> = {};
  let modes: Record<string, number> = {};
  const problems: string[] = [];
  for (const source of sources ?? []) {
    const content = yield* projectSource(input, { name, defaultMode }, source);
    if (typeof content === "string") {
      problems.push(content);
      continue;
    }
    files = { ...files, ...content.files };
    modes = { ...modes, ...content.modes };
  }
  // Source: pkg/volume/projected collectData, which goes on after a failure.
  if (problems.length > 0) return problems.length === 1 ? problems.join("") : `[${problems.join(", ")}]`;
  return { name, files, ...(Object.keys(modes).length === 0 ? {} : { modes }) };
}

function isUserConfigMap({ configMap }: Projection): boolean {
  return configMap !== undefined && configMap.name !== "kube-root-ca.crt";
}

interface ProjectionTarget {
  readonly name: string;
  readonly defaultMode: number | undefined;
}

function* tokenContent(
  { pod, settings }: JobInput,
  { name, defaultMode }: ProjectionTarget,
  source: NonNullable<Projection["serviceAccountToken"]>,
): Generator<JobRequest, VolumeContent | string, JobResponse> {
  const { path, audience = "", expirationSeconds = 3600 } = source;
  // The kubelet gives a token to the user that the Pod names, so the mode does not lock that user out.
  const hasUser = [pod.spec, ...pod.spec.containers].some((spec) => spec.securityContext?.runAsUser !== undefined);
  const modes = modesOf([{ path }], hasUser ? undefined : defaultMode);
  // With `tokens: "named"`, a name replaces the token.
  if (settings.tokens === "named")
    return { name, files: { [path]: `token-of-${pod.spec.serviceAccountName ?? "default"}` }, ...modes };
  const response = yield { kind: "token", audience, seconds: expirationSeconds };
  const found = response.kind === "object" ? (response.object as TokenRequest | null) : null;
  if (found === null) return `failed to fetch token: serviceaccounts "${pod.spec.serviceAccountName ?? "default"}"`;
  return { name, files: { [path]: found.status?.token ?? "" }, ...modes };
}

function* projectSource(
  input: JobInput,
  target: ProjectionTarget,
  source: Projection,
): Generator<JobRequest, VolumeContent | string, JobResponse> {
  const { pod } = input;
  const { name, defaultMode } = target;
  const { serviceAccountToken, downwardAPI, secret, configMap } = source;
  if (serviceAccountToken !== undefined) return yield* tokenContent(input, target, serviceAccountToken);
  if (downwardAPI !== undefined) return downwardContent(input, name, { ...downwardAPI, defaultMode });
  if (secret !== undefined)
    return yield* keyFiles(pod, name, { kind: "secrets", source: secret.name ?? "", defaultMode, ...secret });
  if (configMap === undefined) return `not simulated: a projected source of the type ${Object.keys(source).join(", ")}`;
  // kube-root-ca.crt exists in every namespace. Using its known content means that no Pod has to wait for it.
  if (!isUserConfigMap(source)) return { name, files: { "ca.crt": AUTHORITY_CERTIFICATE } };
  return yield* keyFiles(pod, name, { kind: "configmaps", source: configMap.name ?? "", defaultMode, ...configMap });
}

interface Claim {
  readonly spec?: { readonly volumeName?: string };
  readonly status?: { readonly phase?: string };
}

interface PersistentVolume {
  readonly spec?: {
    readonly hostPath?: { readonly path: string };
    readonly local?: { readonly path: string };
    readonly csi?: { readonly driver: string; readonly volumeHandle: string };
  };
}

/** Source: desired_state_of_world_populator.go getPVCExtractPV; the contents of a volume live on the node below its path. */
function* claimContent(
  pod: Pod,
  name: string,
  claimName: string,
): Generator<JobRequest, VolumeSetupResult, JobResponse> {
  const namespace = pod.metadata.namespace;
  const claimError = (problem: string): VolumeSetupResult => {
    return { kind: "unprocessed", problem: `error processing PVC ${namespace}/${claimName}: ${problem}` };
  };
  const claim = (yield* fetchObject(`persistentvolumeclaims/${namespace}/${claimName}`)) as Claim | null;
  if (claim === null)
    return claimError(`failed to fetch PVC from API server: persistentvolumeclaims "${claimName}" not found`);
  const volumeName = claim.spec?.volumeName ?? "";
  if (claim.status?.phase !== "Bound" || volumeName === "") return claimError("PVC is not bound");
  const volume = (yield* fetchObject(`persistentvolumes//${volumeName}`)) as PersistentVolume | null;
  if (volume === null) return claimError(`failed to get PV ${volumeName}: persistentvolumes "${volumeName}" not found`);
  if (!(yield* isAttached(pod, volume))) return { kind: "unattached" };
  return { kind: "content", content: { name, files: {}, ...hostPathOf(pod, volume, volumeName) } };
}

/** Source: operation_generator.go GenerateVerifyControllerAttachedVolumeFunc. No other simulated driver attaches its volumes. */
function* isAttached(pod: Pod, { spec }: PersistentVolume): Generator<JobRequest, boolean, JobResponse> {
  if (spec?.csi?.driver !== NETWORK_DISK_DRIVER) return true;
  const wanted = attachedVolumeName(NETWORK_DISK_DRIVER, spec.csi.volumeHandle);
  const node = (yield* fetchObject(`nodes//${pod.spec.nodeName ?? ""}`)) as Node | null;
  return (node?.status?.volumesAttached ?? []).some(({ name }) => name === wanted);
}

function hostPathOf(pod: Pod, { spec }: PersistentVolume, name: string): Pick<VolumeContent, "hostPath" | "hasGroup"> {
  if (spec?.hostPath !== undefined) return { hostPath: absolutePath("/", spec.hostPath.path) };
  // The handle identifies the disk, so a new PersistentVolume with an old handle finds the old files.
  const disk = spec?.csi?.volumeHandle.replaceAll(/[/.]/g, "~") ?? name;
  const hostPath = absolutePath("/", spec?.local?.path ?? `/var/lib/kubelet/plugins/${disk}`);
  return pod.spec.securityContext?.fsGroup === undefined ? { hostPath } : { hostPath, hasGroup: true };
}

function* fetchObject(key: string): Generator<JobRequest, KubernetesObject | null, JobResponse> {
  const response = yield { kind: "config", key };
  return response.kind === "object" ? response.object : null;
}
