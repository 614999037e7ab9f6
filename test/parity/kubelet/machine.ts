/**
 * Infers the machine-dependent timings of a recording, such as call durations and relist times. The replay passes them
 * to the engine as settings.
 */
import type { Pod } from "../../../engine/api/generated/types.ts";
import type { RecordedPull } from "../../../engine/node/runtime-settings.ts";
import type { PodEvent, Recording, SeenEvent } from "./recording.ts";

export interface MachineTimings {
  readonly durations: Readonly<Record<string, number>>;
  readonly recordedMounts: Readonly<Record<string, number>>;
  readonly recordedSyncs: Readonly<Record<string, readonly number[]>>;
  readonly recordedRelists: readonly number[];
  readonly recordedEvictions: Readonly<Record<string, number>>;
  readonly relistPhaseMillis: number;
  readonly statusPhaseMillis: number | undefined;
  readonly syncPhaseMillis: number | undefined;
  readonly recordedPulls: Readonly<Record<string, readonly RecordedPull[]>>;
  /** When the kubelet took up each pod. */
  readonly firstSyncs: ReadonlyMap<string, number>;
}

/** The world's clock when the scenario begins: the kubelet is registered and idle. */
export const SCENARIO_START = 5000;

/**
 * Candidate delays between an unrecorded relist and the first recorded one. The observed states can depend on this
 * delay.
 */
export const UNSEEN_RELISTS: readonly (number | undefined)[] = [undefined, 980, 800, 600, 400, 200];

export function inferMachineTimings(recording: Recording, namespace: string, unseenRelist?: number): MachineTimings {
  const durations: Record<string, number> = {};
  const recordedMounts: Record<string, number> = {};
  const recordedSyncs: Record<string, number[]> = {};
  const firstSyncs = new Map<string, number>();
  for (const pod of new Set(recording.pods.map((it) => it.pod))) {
    const key = `${namespace}/${pod}`;
    inferStartTimings(recording, pod, { key, durations, recordedMounts, firstSyncs });
    for (const container of new Set(
      recording.events.filter((it) => it.pod === pod && it.fieldPath !== "").map((it) => it.fieldPath),
    )) {
      inferCallDurations(
        recording,
        { pod, fieldPath: container },
        `${key}/${/\{(.+)\}/.exec(container)?.[1] ?? ""}`,
        durations,
      );
    }
    inferStopDuration(recording, pod, key, durations);
    recordedSyncs[key] = syncsOf(recording, pod);
  }
  const recordedRelists = withUnseen(relistsOf(recording), unseenRelist);
  const evicted = recording.events.filter((it) => it.reason === "Evicted");
  const recordedEvictions = Object.fromEntries(
    evicted.map((it) => [`${namespace}/${it.pod}`, it.at + SCENARIO_START - NOTICE_MILLIS]),
  );
  return {
    statusPhaseMillis: statusPhaseOf(recording),
    syncPhaseMillis: syncPhaseOf(recording),
    durations,
    recordedMounts,
    recordedSyncs,
    recordedRelists,
    recordedEvictions,
    relistPhaseMillis: (recordedRelists[0] ?? 700) % 1000,
    recordedPulls: pullsOf(recording),
    firstSyncs,
  };
}

interface StartTimings {
  readonly key: string;
  readonly durations: Record<string, number>;
  readonly recordedMounts: Record<string, number>;
  readonly firstSyncs: Map<string, number>;
}

/** Usual times of an idle machine: see CALL_MILLIS and MOUNT_POLL_MILLIS. */
const SANDBOX_MILLIS = 120;
const MOUNT_MILLIS = 300;

function inferStartTimings(
  recording: Recording,
  pod: string,
  { key, durations, recordedMounts, firstSyncs }: StartTimings,
): void {
  const podEvents = recording.pods.filter((it) => it.pod === pod);
  const first = podEvents.find(
    (it) => it.object.status?.containerStatuses !== undefined || it.object.status?.initContainerStatuses !== undefined,
  );
  const pulled = recording.events.find(
    (it) => it.pod === pod && it.fieldPath !== "" && (it.reason === "Pulled" || it.reason === "Pulling"),
  );
  const sandbox = podEvents.find(
    (it) =>
      it.object.status?.conditions?.some((c) => c.type === "PodReadyToStartContainers" && c.status === "True") === true,
  );
  if (first === undefined) return;
  const isLate = first === sandbox && pulled !== undefined;
  const bound = podEvents.find((it) => it.object.spec.nodeName !== undefined)?.at ?? first.at;
  const syncAt = isLate ? bound + 20 : first.at;
  firstSyncs.set(pod, syncAt);
  const readyAt = Math.min(sandbox?.at ?? Number.POSITIVE_INFINITY, pulled?.at ?? Number.POSITIVE_INFINITY);
  if (!Number.isFinite(readyAt)) return;
  const hasVolumes = (first.object.spec.volumes ?? []).length > 0;
  const failedMount = recording.events.findLast(
    (it) => it.pod === pod && it.reason === "FailedMount" && it.at <= readyAt,
  );
  const total = readyAt - (failedMount === undefined ? syncAt : Math.min(readyAt, nextMount(failedMount)));
  const polls = hasVolumes ? Math.max(1, Math.floor((total - SANDBOX_MILLIS / 2) / MOUNT_MILLIS)) : 0;
  const mount = hasVolumes && failedMount === undefined ? Math.min(polls, 1) * MOUNT_MILLIS : 0;
  recordedMounts[key] = mount;
  durations[`RunPodSandbox ${key}#0`] = Math.max(SANDBOX_MILLIS / 2, total - mount - 2);
}

/** When a volume that failed is tried again: the wait doubles from half a second. */
function nextMount({ at, count }: SeenEvent): number {
  return at + Math.min(500 * 2 ** (count - 1), 122_000);
}

/** A status normally follows the Started Event at once, so a gap between them counts toward the call's duration. */
function statusDelay(started: SeenEvent, events: readonly SeenEvent[], pods: readonly PodEvent[]): number {
  const shown = pods.find((it) => it.at > started.at);
  const isBetween = events.some((it) => it.at > started.at && shown !== undefined && it.at < shown.at);
  const gap = shown === undefined || isBetween || started.reason !== "Started" ? 0 : shown.at - started.at;
  return gap > 40 && gap < 700 ? gap - 15 : 0;
}

/** A recreated mirror of a running Pod gets its status in the status manager's next round. */
function statusPhaseOf(recording: Recording): number | undefined {
  const index = recording.pods.findIndex((it, place) => {
    const next = recording.pods[place + 1];
    return (
      it.type === "ADDED" &&
      isMirror(it.object) &&
      next?.pod === it.pod &&
      next.object.status?.phase === "Running" &&
      it.object.status?.phase === "Pending"
    );
  });
  const shown = recording.pods[index + 1];
  return index < 0 || shown === undefined
    ? undefined
    : (shown.at - NOTICE_MILLIS + SCENARIO_START) % STATUS_ROUND_MILLIS;
}

const STATUS_ROUND_MILLIS = 10_000;

export function isMirror(pod: Pod): boolean {
  return pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;
}

/** How long the sandbox took to stop: from the relist after the end, or from the last container's end (known to the second), to the last status. */
function inferStopDuration(recording: Recording, pod: string, key: string, durations: Record<string, number>): void {
  const podEvents = recording.pods.filter((it) => it.pod === pod);
  const index = podEvents.findIndex(
    (it) => it.object.status?.phase === "Succeeded" || it.object.status?.phase === "Failed",
  );
  const last = podEvents[index];
  const before = podEvents.slice(0, index).find((it) => haveContainersEnded(it.object)) ?? podEvents[index - 1];
  if (before === undefined || last === undefined) return;
  const statuses = [
    ...(last.object.status?.initContainerStatuses ?? []),
    ...(last.object.status?.containerStatuses ?? []),
  ];
  const attempt = 0;
  if (haveContainersEnded(before.object)) {
    durations[`StopPodSandbox ${key}#${attempt}`] = Math.max(50, last.at - before.at - RELIST_MILLIS);
    return;
  }
  const finished = Math.max(0, ...statuses.map((it) => Date.parse(it.state?.terminated?.finishedAt ?? "") || 0));
  if (finished === 0 || last.object.metadata.deletionTimestamp === undefined) return;
  // Containers may have been dead for long when the pod is deleted.
  const marked = podEvents.find((it) => it.object.metadata.deletionTimestamp !== undefined);
  const finishedAt = Math.max(finished + 500 - recording.epochMillis, marked?.at ?? 0);
  durations[`StopPodSandbox ${key}#${attempt}`] = Math.min(3000, Math.max(110, last.at - finishedAt));
}

/** The containers have ended, and the phase does not say so yet. (Past a deadline the conditions say so while they still run.) */
function haveContainersEnded(pod: PodEvent["object"]): boolean {
  const { conditions = [], containerStatuses = [] } = pod.status ?? {};
  const isReported = conditions.some(
    (it) => it.type === "Ready" && (it.reason === "PodCompleted" || it.reason === "PodFailed"),
  );
  return isReported && containerStatuses.every((it) => it.state?.running === undefined);
}

const RELIST_MILLIS = 1000;

/** Pulled, Created and Started follow each other: the times between them are those of the calls. */
function inferCallDurations(
  recording: Recording,
  at: { readonly pod: string; readonly fieldPath: string },
  key: string,
  durations: Record<string, number>,
): void {
  const all = recording.events.filter((it) => it.pod === at.pod);
  const pods = recording.pods.filter((it) => it.pod === at.pod);
  const events = all.filter((it) => it.fieldPath === at.fieldPath);
  const times = (reason: string): readonly number[] => events.filter((it) => it.reason === reason).map((it) => it.at);
  const pulled = times("Pulled");
  const created = times("Created");
  const started = events
    .filter((it) => it.reason === "Started" || (it.reason === "Failed" && it.message.includes("failed to create shim")))
    .map((it) => it.at + statusDelay(it, all, pods));
  created.forEach((at, attempt) => {
    // There can be more Pulled Events than created containers.
    const before = pulled.findLast((it) => it <= at);
    const after = started[attempt];
    if (before !== undefined) durations[`CreateContainer ${key}#${attempt}`] = at - before;
    if (after !== undefined && after >= at) durations[`StartContainer ${key}#${attempt}`] = after - at;
  });
}

/** How each pull of an image went, in order. A pull whose end is not in the recording outlasts it. */
function pullsOf(recording: Recording): Readonly<Record<string, readonly RecordedPull[]>> {
  const pulls: Record<string, RecordedPull[]> = {};
  let freeAt = 0;
  for (const begun of recording.events.filter((it) => it.reason === "Pulling")) {
    const image = /"(.+)"/.exec(begun.message)?.[1] ?? "";
    const ended = recording.events.find((it) => it.pod === begun.pod && it.at >= begun.at && isEndOfPull(it, image));
    const since = Math.max(begun.at, freeAt);
    const problem = /^Failed to pull image "[^"]+": ([\s\S]+)$/.exec(ended?.message ?? "")?.[1];
    const size = /Image size: (\d+) bytes/.exec(ended?.message ?? "")?.[1];
    const millis = ended === undefined ? ENDLESS_MILLIS : Math.max(1, ended.at - since);
    if (ended !== undefined) freeAt = ended.at;
    (pulls[image] ??= []).push({
      millis,
      ...(problem === undefined ? {} : { problem }),
      ...(size === undefined ? {} : { sizeBytes: Number(size) }),
    });
  }
  return pulls;
}

const ENDLESS_MILLIS = 600_000;

function isEndOfPull(event: SeenEvent, image: string): boolean {
  return (
    event.message.startsWith(`Failed to pull image "${image}"`) ||
    event.message.startsWith(`Successfully pulled image "${image}"`)
  );
}

/** Events that a sync sends itself, at once. */
const SYNC_REASONS: readonly string[] = [
  "BackOff",
  "Pulled",
  "Pulling",
  "ErrImageNeverPull",
  "InspectFailed",
  "Failed",
  "FailedCreatePodSandBox",
  "NetworkNotReady",
];

/** Times at which the pod was synced because its back-off or resync had come: the recorded jitter. */
function syncsOf(recording: Recording, pod: string): number[] {
  const times: number[] = [];
  for (const event of recording.events) {
    if (event.pod === pod && event.component === "kubelet" && SYNC_REASONS.includes(event.reason))
      times.push(event.at + SCENARIO_START);
  }
  for (const seen of recording.pods) {
    const statuses = [
      ...(seen.object.status?.containerStatuses ?? []),
      ...(seen.object.status?.initContainerStatuses ?? []),
    ];
    if (seen.pod === pod && statuses.some((it) => it.state?.waiting?.reason?.includes("BackOff") === true))
      times.push(seen.at + SCENARIO_START);
  }
  return times.toSorted((one, other) => one - other);
}

/** Exits are seen at relists; so is the end of a pod that is being deleted. */
function relistsOf(recording: Recording): readonly number[] {
  const found: number[] = [];
  const before = new Map<string, PodEvent>();
  for (const seen of recording.pods) {
    const previous = before.get(seen.pod);
    before.set(seen.pod, seen);
    if (previous === undefined) continue;
    const isDeleted =
      seen.object.metadata.deletionGracePeriodSeconds === 0 &&
      previous.object.metadata.deletionGracePeriodSeconds !== 0;
    const isTerminal = seen.object.status?.phase === "Succeeded" || seen.object.status?.phase === "Failed";
    if ((isDeleted && isTerminal) || hasNewExit(previous, seen) || isLateSpecUpdate(recording, previous, seen))
      found.push(seen.at - NOTICE_MILLIS + SCENARIO_START);
  }
  found.push(...relistsFromProbes(recording), ...relistsFromResyncs(recording));
  const relists: number[] = [];
  for (const at of found.toSorted((one, other) => one - other)) {
    if (at - (relists.at(-1) ?? 0) <= SAME_RELIST_MILLIS) relists.pop();
    relists.push(at);
  }
  return relists;
}

function withUnseen(relists: readonly number[], before: number | undefined): readonly number[] {
  const [first = SCENARIO_START + 1700] = relists;
  return before === undefined ? relists : [first - before, ...relists];
}

/** Observations this close together belong to one relist. */
const SAME_RELIST_MILLIS = 500;

/** A Pod worker that has just synced sees a changed spec only at the next relist. */
function isLateSpecUpdate(recording: Recording, previous: PodEvent, seen: PodEvent): boolean {
  if (
    previous.object.status?.observedGeneration === seen.object.status?.observedGeneration ||
    seen.object.metadata.generation === 1
  )
    return false;
  const changed = recording.pods.find(
    (it) => it.pod === seen.pod && it.object.metadata.generation === seen.object.metadata.generation,
  );
  return changed !== undefined && seen.at - changed.at > LATE_MILLIS;
}

const LATE_MILLIS = 400;

/**
 * An unready container's readiness probe also runs at every sync. So a failure outside the probe's period reveals a
 * relist.
 */
function relistsFromProbes(recording: Recording): readonly number[] {
  const found: number[] = [];
  for (const pod of new Set(recording.pods.map((it) => it.pod))) {
    const spec = recording.pods
      .find((it) => it.pod === pod)
      ?.object.spec.containers.find((it) => it.readinessProbe !== undefined);
    const period = (spec?.readinessProbe?.periodSeconds ?? 10) * 1000;
    const failures = recording.events.filter((it) => it.pod === pod && it.message.startsWith("Readiness probe failed"));
    failures.slice(1).forEach((event, index) => {
      const since = event.at - (failures[index]?.at ?? 0);
      if (since > LATE_MILLIS && since < period - 150) found.push(event.at - NOTICE_MILLIS + SCENARIO_START);
    });
  }
  return found;
}

/** The delay between a relist and the watch event that it causes. */
const NOTICE_MILLIS = 12;

/**
 * A Pod worker syncs again only after a PLEG relist. So an Event that comes too soon for a back-off reveals a relist.
 * This happens after a failed start, a crash, a probe's final failure or an exceeded deadline.
 */
function relistsFromResyncs({ events }: Recording): readonly number[] {
  const found: number[] = [];
  for (const pod of new Set(events.map((it) => it.pod))) {
    const podEvents = events.filter((it) => it.pod === pod && it.component === "kubelet");
    podEvents.slice(1).forEach((event, index) => {
      const previous = podEvents[index];
      const since = event.at - (previous?.at ?? 0);
      const followsRelist =
        previous !== undefined && isResync(previous, event) && since > LATE_MILLIS / 4 && since < SOON_MILLIS;
      const isDeadline = event.reason === "DeadlineExceeded" && event.count % 2 === 0;
      if (followsRelist || isDeadline) found.push(event.at - NOTICE_MILLIS + SCENARIO_START);
    });
  }
  return found;
}

function isResync(previous: SeenEvent, event: SeenEvent): boolean {
  if (event.reason === "Killing")
    return previous.reason === "Unhealthy" && /failed (?:liveness|startup) probe/.test(event.message);
  return (
    ["Failed", "BackOff"].includes(previous.reason) && event.reason !== "Failed" && SYNC_REASONS.includes(event.reason)
  );
}

/** Two relists on a busy machine. A failed start alone is tried again only after ten seconds. */
const SOON_MILLIS = 2500;

/** The sync ticker checks deadlines, so a DeadlineExceeded Event reveals its phase. */
function syncPhaseOf({ events }: Recording): number | undefined {
  const ended = events.find((it) => it.reason === "DeadlineExceeded");
  return ended === undefined ? undefined : (ended.at - NOTICE_MILLIS + SCENARIO_START) % SYNC_TICK_MILLIS;
}

const SYNC_TICK_MILLIS = 1000;

function hasNewExit(previous: PodEvent, seen: PodEvent): boolean {
  const statuses = (
    pod: PodEvent["object"],
  ): NonNullable<NonNullable<PodEvent["object"]["status"]>["containerStatuses"]> => [
    ...(pod.status?.initContainerStatuses ?? []),
    ...(pod.status?.containerStatuses ?? []),
  ];
  if (seen.object.metadata.deletionTimestamp !== undefined) return false;
  return statuses(seen.object).some(
    (it) =>
      (it.state?.terminated !== undefined || it.state?.waiting !== undefined) &&
      statuses(previous.object).some((old) => old.name === it.name && old.state?.running !== undefined),
  );
}
