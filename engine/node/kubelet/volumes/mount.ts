// After kubernetes v1.36 pkg/kubelet/volumemanager, pkg/volume/util/operationexecutor; not modelled: attaching by the kubelet, device paths, SELinux.
import type { Volume } from "../../../api/generated/types.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { SandboxView, VolumeContent } from "../../container-runtime/cri.ts";
import {
  MOUNT_BACK_OFF_FIRST_MILLIS,
  MOUNT_BACK_OFF_MILLIS_MAX,
  MOUNT_POLL_MILLIS,
  MOUNT_TIMEOUT_MILLIS,
} from "../constants.ts";
import type { JobResponse, JobRequest, JobInput, MountRetry } from "../pod-worker/job.ts";
import { hasVolumes } from "../pod-spec.ts";
import { podEvent } from "../pod-worker/job-events.ts";
import { renewalMillis } from "./tokens.ts";
import { hasChangingSource, isWrittenByKubelet, tokenSeconds, volumeContent } from "./content.ts";

type Steps<Result> = Generator<JobRequest, Result, JobResponse>;

/**
 * Waits until all of the Pod's volumes are set up. Checks after 300 ms, and retries failures with a back-off from 0.5 s
 * to 122 s.
 * Returns undefined if the sync gives up, at the latest after 123 s.
 */
export function* mountVolumes(input: JobInput): Steps<readonly VolumeContent[] | undefined> {
  const { pod, settings } = input;
  const { namespace, name } = pod.metadata;
  if (!hasVolumes(pod)) {
    yield { kind: "mounted", volumes: [] };
    return [];
  }
  const startedAt = yield* now();
  let retry = input.mountRetry;
  yield { kind: "wait-mount", millis: settings.recordedMounts?.[`${namespace}/${name}`] ?? MOUNT_POLL_MILLIS };
  for (;;) {
    const waitMillis = (retry?.at ?? 0) - (yield* now());
    if (waitMillis > 0) yield { kind: "wait-mount", millis: Math.min(waitMillis, MOUNT_TIMEOUT_MILLIS) };
    const result = yield* setUpVolumes(input);
    if (result.kind === "volumes") {
      yield { kind: "mounted", volumes: result.volumes };
      return result.volumes;
    }
    if (result.kind === "unattached") {
      if ((yield* now()) - startedAt > MOUNT_TIMEOUT_MILLIS) return undefined;
      yield { kind: "wait-mount", millis: ATTACH_POLL_MILLIS };
      continue;
    }
    retry = nextRetry(retry, yield* now());
    yield { kind: "mount-failed", retry };
    if (result.abortsSync || retry.at - startedAt > MOUNT_TIMEOUT_MILLIS) return undefined;
  }
}

/** The real kubelet watches its Node. It writes no Event while it waits for a volume to be attached. */
const ATTACH_POLL_MILLIS: Millis = 5000;

function* withTokenIssueTime(volume: Volume, content: VolumeContent): Steps<VolumeContent> {
  return tokenSeconds(volume) === undefined ? content : { ...content, issuedAt: yield* now() };
}

function nextRetry(previous: MountRetry | undefined, at: Millis): MountRetry {
  const millis =
    previous === undefined ? MOUNT_BACK_OFF_FIRST_MILLIS : Math.min(2 * previous.millis, MOUNT_BACK_OFF_MILLIS_MAX);
  return { millis, at: at + millis };
}

type MountResult =
  | { readonly kind: "volumes"; readonly volumes: readonly VolumeContent[] }
  | { readonly kind: "unattached" }
  | { readonly kind: "failed"; readonly abortsSync: boolean };

/** Sets up every volume and records an Event for each failure. A claim that cannot be resolved aborts the sync. */
function* setUpVolumes(input: JobInput): Steps<MountResult> {
  const volumes: VolumeContent[] = [];
  const unprocessed: { readonly name: string; readonly problem: string }[] = [];
  let hasFailed = false;
  for (const volume of input.pod.spec.volumes ?? []) {
    const content = yield* volumeContent(input, volume);
    if (content.kind === "unattached") return content;
    if (content.kind === "content") volumes.push(yield* withTokenIssueTime(volume, content.content));
    else if (content.kind === "unprocessed") unprocessed.push({ name: volume.name, problem: content.problem });
    else {
      hasFailed = true;
      const text = `MountVolume.SetUp failed for volume "${content.volume ?? volume.name}" : ${content.problem}`;
      yield podEvent(input.pod, "Warning", "FailedMount", text);
    }
  }
  if (unprocessed.length > 0) yield unprocessedEvent(input, volumes, unprocessed);
  if (!hasFailed && unprocessed.length === 0) return { kind: "volumes", volumes };
  return { kind: "failed", abortsSync: unprocessed.length > 0 };
}

/** Source: volume_manager.go WaitForAttachAndMount. */
function unprocessedEvent(
  { pod }: JobInput,
  done: readonly VolumeContent[],
  unprocessed: readonly { readonly name: string; readonly problem: string }[],
): JobRequest {
  const unmounted = (pod.spec.volumes ?? [])
    .map((it) => it.name)
    .filter((name) => !done.some((it) => it.name === name));
  const failed = unprocessed.map((it) => it.name).join(" ");
  const errors = unprocessed.map((it) => it.problem).join("; ");
  const lists = `unmounted volumes=[${unmounted.toSorted().join(" ")}], unattached volumes=[], failed to process volumes=[${failed}]`;
  return podEvent(pod, "Warning", "FailedMount", `Unable to attach or mount volumes: ${lists}: ${errors}`);
}

function* now(): Steps<Millis> {
  const response = yield { kind: "now" };
  return response.kind === "done" ? response.at : 0;
}

/**
 * Refreshes configMap, secret, downward API and projected volumes from their sources. Containers see the changes,
 * except in subPath mounts.
 * Source: desired_state_of_world_populator.go MarkRemountRequired, test/parity/data/kubelet/33.
 */
export function* refreshVolumes(input: JobInput, sandbox: SandboxView | undefined): Steps<void> {
  const { mounted = [], pod } = input;
  const at = yield* now();
  const refreshable = (pod.spec.volumes ?? []).filter((it) => hasChangingSource(it) || isTokenDue(input, it, at));
  if (sandbox === undefined || refreshable.length === 0) return;
  if (at - input.mountedAt < REFRESH_MILLIS_MIN) return;
  let volumes = mounted;
  for (const volume of refreshable) {
    const fresh = yield* volumeContent(input, volume);
    const old = mounted.find((it) => it.name === volume.name);
    if (fresh.kind !== "content" || (old !== undefined && isEqual(old.files, fresh.content.files))) continue;
    yield { kind: "call", call: { call: "UpdateVolume", sandbox: sandbox.id, volume: fresh.content } };
    const content = yield* withTokenIssueTime(volume, fresh.content);
    volumes = volumes.map((it) => (it.name === volume.name ? content : it));
  }
  yield { kind: "mounted", volumes };
}

/**
 * A restarted kubelet sets up the volumes of running Pods again, with new tokens and the current sources. Source:
 * pkg/kubelet/volumemanager/reconciler/reconstruct.go, which marks the volumes that it finds as uncertain.
 */
export function* rewriteVolumes(
  { pod }: JobInput,
  sandbox: SandboxView | undefined,
  volumes: readonly VolumeContent[],
): Steps<void> {
  if (sandbox === undefined) return;
  const names = (pod.spec.volumes ?? []).filter(isWrittenByKubelet).map(({ name }) => name);
  for (const volume of volumes.filter(({ name }) => names.includes(name)))
    yield { kind: "call", call: { call: "UpdateVolume", sandbox: sandbox.id, volume } };
}

/** Whether the volume's token is old enough to be renewed. */
function isTokenDue({ mounted = [], settings }: JobInput, volume: Volume, at: Millis): boolean {
  const seconds = tokenSeconds(volume);
  if (settings.tokens === "named" || seconds === undefined) return false;
  const issuedAt = mounted.find((it) => it.name === volume.name)?.issuedAt ?? 0;
  return at - issuedAt >= renewalMillis(seconds);
}

/** Skips the refresh in the rapid syncs during a Pod's start, which would read the same sources. */
const REFRESH_MILLIS_MIN: Millis = 2000;
