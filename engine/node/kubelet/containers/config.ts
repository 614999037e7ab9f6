import { absolutePath } from "../../../foundations/formats/path.ts";
import type { PresentImage } from "../images/ensure.ts";
import { placeholderOf, placeholderUid } from "./placeholder.ts";
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { milliValue, wholeValue } from "../../../api/quantity.ts";
import type { ContainerConfig, SandboxView } from "../../container-runtime/cri.ts";
import { environmentOf, expand } from "./environment.ts";
import { cpuShares } from "../../os/processes/cgroup.ts";
import { confinementOf, userOf } from "./security-context.ts";
import { isCriticalPod } from "../static-pods/static-pods.ts";
import { isWrittenByKubelet } from "../volumes/content.ts";
import type { JobResponse, JobRequest, JobInput } from "../pod-worker/job.ts";

type ConfigResult =
  | { readonly kind: "config"; readonly config: ContainerConfig }
  | { readonly kind: "problem"; readonly message: string };

/** Builds the CRI configuration for creating a container. */
export function* containerConfigOf(
  input: JobInput,
  container: Container,
  context: { readonly sandbox: SandboxView; readonly attempt: number; readonly image: PresentImage },
): Generator<JobRequest, ConfigResult, JobResponse> {
  const environment = yield* environmentOf(input, container, context.sandbox.ip);
  if (environment.kind === "problem") return environment;
  const { imageUid, ...placeholder } = fromImage(input.pod, container, context.image);
  const problem = userProblem(input, container, { ...context.image, uid: imageUid });
  if (problem !== undefined) return { kind: "problem", message: problem };
  const values = new Map(environment.variables);
  const readOnly = (input.pod.spec.volumes ?? []).filter(
    (it) => isWrittenByKubelet(it) || it.image !== undefined || it.persistentVolumeClaim?.readOnly === true,
  );
  const subPaths = subPathsOf(container, values);
  if (typeof subPaths === "string") return { kind: "problem", message: subPaths };
  const stopSignal = container.lifecycle?.stopSignal;
  const config: ContainerConfig = {
    name: container.name,
    attempt: context.attempt,
    image: container.image ?? "",
    command: (container.command ?? []).map((arg) => expand(arg, values)),
    args: (container.args ?? []).map((arg) => expand(arg, values)),
    environment: environment.variables,
    workingDirectory: container.workingDir ? absolutePath("/", container.workingDir) : "",
    mounts: (container.volumeMounts ?? []).map((mount, index) => ({
      path: absolutePath("/", mount.mountPath),
      volume: mount.name,
      subPath: subPaths[index] ?? "",
      // configMap, secret, downward API, projected and image volumes are always mounted read-only, and so is a claim marked readOnly: pkg/volume GetAttributes.
      isReadOnly: mount.readOnly === true || readOnly.some((it) => it.name === mount.name),
    })),
    ...limitsOf(input.pod, container),
    cpuShares: cpuShares(milliValue(requestOf(container, "cpu"))),
    oomScoreAdjust: oomScoreAdjust(input, container),
    terminationMessagePath: absolutePath("/", container.terminationMessagePath ?? "/dev/termination-log"),
    isFallbackToLogs: container.terminationMessagePolicy === "FallbackToLogsOnError",
    ...inputOf(container),
    ...(stopSignal === undefined ? {} : { stopSignal }),
    ...targetOf(input.pod, container),
    ...privilegesOf(container),
    ...confinementOf(input.pod, container, input.settings),
    user: userOf(input.pod, container, { ...context.image, uid: imageUid }),
    ...placeholder,
    ...(container.securityContext?.readOnlyRootFilesystem === true ? { isRootReadOnly: true } : {}),
  };
  return { kind: "config", config };
}

function fromImage(
  pod: Pod,
  container: Container,
  image: PresentImage,
): Pick<ContainerConfig, "placeholder"> & { readonly imageUid: number } {
  if (image.isPlaceholder === undefined) return { imageUid: image.uid };
  return {
    imageUid: image.uid || placeholderUid(pod, container),
    placeholder: placeholderOf(pod, container, image.profile),
  };
}

function inputOf({ stdin, tty }: Container): Pick<ContainerConfig, "hasTerminal" | "hasInput"> {
  const hasTerminal = stdin === true && tty === true;
  return stdin === true && !hasTerminal ? { hasTerminal, hasInput: true } : { hasTerminal };
}

/** Only an ephemeral container can join another's processes. Source: KEP-277, targetContainerName. */
function targetOf({ spec }: Pod, { name }: Container): Pick<ContainerConfig, "target"> {
  const target = spec.ephemeralContainers?.find((container) => container.name === name)?.targetContainerName ?? "";
  return target === "" ? {} : { target };
}

/** Returns the container's capability and privilege escalation settings, if it has any. */
function privilegesOf({
  securityContext: containerSecurity,
}: Container): Pick<ContainerConfig, "capabilities" | "isEscalationBarred" | "isNetworkAdmin"> {
  const { add: added = [], drop: dropped = [] } = containerSecurity?.capabilities ?? {};
  const isPrivileged = containerSecurity?.privileged === true;
  // containerd ignores the letter case, although Pod Security admission does not.
  const add = isPrivileged ? ["ALL"] : added.map((name) => name.toUpperCase());
  const drop = isPrivileged ? [] : dropped.map((name) => name.toUpperCase());
  const isAdded = add.includes("NET_ADMIN") || (add.includes("ALL") && !drop.includes("ALL"));
  return {
    ...(isAdded && !drop.includes("NET_ADMIN") ? { isNetworkAdmin: true } : {}),
    ...(add.length + drop.length === 0 ? {} : { capabilities: { add, drop } }),
    ...(containerSecurity?.allowPrivilegeEscalation === false ? { isEscalationBarred: true } : {}),
  };
}

/**
 * Returns each mount's subPath, or an error message. Source: pkg/kubelet/container/helpers.go
 * ExpandContainerVolumeMounts.
 */
function subPathsOf(container: Container, values: ReadonlyMap<string, string>): readonly string[] | string {
  const missing = new Set<string>();
  const paths = (container.volumeMounts ?? []).map(({ subPath = "", subPathExpr = "" }) => {
    if (subPathExpr === "") return subPath;
    for (const [, name = ""] of subPathExpr.matchAll(/\$\(([^)]*)\)/g))
      if ((values.get(name) ?? "") === "") missing.add(name);
    return expand(subPathExpr, values);
  });
  if (missing.size > 0) return `missing value for ${[...missing].toSorted().join(", ")}`;
  const problem = paths.map(subPathProblem).find((message) => message !== undefined);
  return problem ?? paths.map((path) => absolutePath("/", path).slice(1));
}

/** The API server cannot validate what a variable expands to. Source: pkg/kubelet/kubelet_pods.go makeMounts. */
function subPathProblem(path: string): string | undefined {
  if (path.startsWith("/")) return `error SubPath \`${path}\` must not be an absolute path`;
  return path.split("/").includes("..") ? `unable to provision SubPath \`${path}\`: must not contain '..'` : undefined;
}

/** A missing request defaults to the limit. Source: pkg/apis/core/v1/defaults.go SetDefaults_Pod. */
function requestOf(container: Container, name: string): string {
  const { requests, limits } = container.resources ?? {};
  return requests?.[name] ?? limits?.[name] ?? "0";
}

/**
 * Returns oom_score_adj: -997 for Guaranteed, 1000 for BestEffort, and otherwise a value based on the memory request.
 * Source: pkg/kubelet/qos/policy.go.
 */
export function oomScoreAdjust({ pod, settings }: JobInput, container: Container): number {
  if (isCriticalPod(pod) || pod.status.qosClass === "Guaranteed") return -997;
  if (pod.status.qosClass === "BestEffort") return 1000;
  const share = Math.floor((1000 * wholeValue(requestOf(container, "memory"))) / settings.node.memoryBytes);
  return Math.max(3, Math.min(999, 1000 - share));
}

/** A container without a limit gets the Pod's. Source: kuberuntime_container_linux.go getCPULimit, getMemoryLimit. */
export function limitsOf(
  pod: Pod,
  container: Container,
): Pick<ContainerConfig, "memoryLimitBytes" | "cpuLimitMilli" | "storageLimitBytes"> {
  const {
    memory,
    cpu,
    "ephemeral-storage": storage,
  } = { ...pod.spec.resources?.limits, ...container.resources?.limits };
  return {
    ...(memory === undefined ? {} : { memoryLimitBytes: wholeValue(memory) }),
    ...(cpu === undefined ? {} : { cpuLimitMilli: milliValue(cpu) }),
    ...(storage === undefined ? {} : { storageLimitBytes: wholeValue(storage) }),
  };
}

/** Source: kuberuntime security_context_others.go verifyRunAsNonRoot. */
function userProblem(input: JobInput, container: Container, image: PresentImage): string | undefined {
  const containerSecurity = container.securityContext;
  const podSecurity = input.pod.spec.securityContext;
  const isNonRoot = containerSecurity?.runAsNonRoot ?? podSecurity?.runAsNonRoot ?? false;
  const user = containerSecurity?.runAsUser ?? podSecurity?.runAsUser;
  if (!isNonRoot) return undefined;
  const pod = `pod: "${input.pod.metadata.name}_${input.pod.metadata.namespace}(${input.pod.metadata.uid})", container: ${container.name}`;
  if (user === 0) return `container's runAsUser breaks non-root policy (${pod})`;
  if (user !== undefined) return undefined;
  if (image.userName !== undefined)
    return `container has runAsNonRoot and image has non-numeric user (${image.userName}), cannot verify user is non-root (${pod})`;
  return image.uid === 0 ? `container has runAsNonRoot and image will run as root (${pod})` : undefined;
}
