// A node's CPU, memory and disk usage. Follows cAdvisor's working set and filesystem usage, as the kubelet's summary
// API reports them.
// In this model, a process that is not a server uses 1 MiB, and the system uses a fixed amount.
import { type Container, containersIn, type RuntimeState, type Sandbox, sandboxOf } from "../../state.ts";
import type { Effect, Millis, Outcome } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, values } from "../../../foundations/kernel/sorted-map.ts";
import { cpuUsageMilli } from "./cpu-usage.ts";
import { distributeCpu } from "./cpu-shares.ts";
import type { ContainerLoad, NodeLoad } from "../../container-runtime/cri.ts";
import { BLOCK_BYTES, blocksOf, type Disk, diskUsageOf, usageOf } from "../files/file-system.ts";
import type { MachineView } from "./machine-view.ts";
import { loadBytesOf } from "./server.ts";
import type { Task } from "./task.ts";

const MEBIBYTE: number = 2 ** 20;

/** The assumed memory usage of a shell, a sleep or another small process. */
const SMALL_PROCESS_BYTES: number = MEBIBYTE;
/** The assumed growth of a process that only allocates memory: roughly as much as one core can touch. */
const HOG_BYTES_PER_SECOND: number = 1024 * MEBIBYTE;
/** The default usage of the system and its daemons, assuming an idle Debian with containerd and the kubelet. */
export const SYSTEM_MEMORY_BYTES: number = 600 * MEBIBYTE;
export const SYSTEM_DISK_BYTES: number = 6 * 1024 * MEBIBYTE;

/** The size of a node's disk. Source: test/parity/data/kubelet/42, ephemeral-storage 103682900Ki. */
export const DISK_BYTES: number = 103_682_900 * 1024;
const MEMORY_BYTES: number = 8 * 1024 * MEBIBYTE;
const CPU_MILLI = 4000;

/** The node's totals, which processes in containers also see. Most callers need only its size, so the load is measured on demand. */
export function machineView(state: RuntimeState, now: Millis): MachineView {
  const { cpuMilli = CPU_MILLI, memoryBytes = MEMORY_BYTES } = state.settings.node;
  return {
    cpus: Math.max(1, Math.ceil(cpuMilli / 1000)),
    get busyMilli() {
      return loadOf(state, now).containers.reduce((sum, container) => sum + container.cpuMilli, 0);
    },
    memoryBytes,
    get memoryUsedBytes() {
      return Math.min(memoryBytes, loadOf(state, now).memoryBytes);
    },
    swapBytes: Object.values(state.system?.swaps ?? {}).reduce((sum, bytes) => sum + bytes, 0),
    upMillis: now - (state.bootedAt ?? 0),
  };
}

interface MemoryGrowth {
  readonly bytes: number;
  readonly bytesPerSecond: number;
}

/** Returns a task's current memory usage and its growth rate. */
export function growthOf(task: Task | undefined, container: Container, now: Millis): MemoryGrowth {
  if (task === undefined || task.kind === "exited") return { bytes: 0, bytesPerSecond: 0 };
  const limit = container.view.memoryLimitBytes ?? Number.POSITIVE_INFINITY;
  if (task.kind === "server") {
    const { memoryBytes, leakBytesPerSecond } = task.program;
    const leaked = Math.floor((leakBytesPerSecond * (now - task.startedAt)) / 1000);
    return {
      bytes: Math.min(limit, memoryBytes + leaked + loadBytesOf(task, now)),
      bytesPerSecond: leakBytesPerSecond,
    };
  }
  if (task.kind === "hog") {
    const allocated = Math.floor((HOG_BYTES_PER_SECOND * (now - task.since)) / 1000);
    return { bytes: Math.min(limit, allocated), bytesPerSecond: allocated < limit ? HOG_BYTES_PER_SECOND : 0 };
  }
  if (task.kind !== "shell") return { bytes: SMALL_PROCESS_BYTES, bytesPerSecond: 0 };
  const children = [task.child, ...task.background].map((child) => growthOf(child, container, now));
  return children.reduce(addGrowth, { bytes: SMALL_PROCESS_BYTES, bytesPerSecond: 0 });
}

export function memoryOf(container: Container, now: Millis): number {
  return totalGrowth(container, now).bytes;
}

/** Commands of `exec` count only if they are large, so that looking at a container does not change its use. */
function totalGrowth(container: Container, now: Millis): MemoryGrowth {
  const execCommands = container.commands.map(({ task }) => growthOf(task, container, now));
  const large = execCommands.filter(({ bytes, bytesPerSecond }) => bytes >= SIGNIFICANT_BYTES || bytesPerSecond > 0);
  return large.reduce(addGrowth, growthOf(container.main, container, now));
}

function addGrowth(left: MemoryGrowth, right: MemoryGrowth): MemoryGrowth {
  return { bytes: left.bytes + right.bytes, bytesPerSecond: left.bytesPerSecond + right.bytesPerSecond };
}

export function loadOf(state: RuntimeState, now: Millis): NodeLoad {
  const demands: ContainerLoad[] = [];
  const shares: number[] = [];
  forEach(state.containers, (container) => {
    if (container.main === undefined) return;
    const { uid, name, startedAt = now } = container.view;
    shares.push(container.config.cpuShares ?? 2);
    demands.push({
      uid,
      name,
      startedAt,
      cpuMilli: cpuUsageMilli(container, now),
      memoryBytes: memoryOf(container, now) + filesInMemory(state, container),
      diskBytes: storageOf(container),
    });
  });
  const claims = demands.map(({ cpuMilli }, index) => ({ wantedMilli: cpuMilli, shares: shares[index] ?? 2 }));
  const allocatedMilli = distributeCpu(claims, state.settings.node.cpuMilli ?? CPU_MILLI);
  const containers = demands.map((demand, index) => ({ ...demand, cpuMilli: allocatedMilli[index] ?? 0 }));
  const volumes: NodeLoad["volumes"][number][] = [];
  for (const { view, volumes: podVolumes } of podsWithVolumes(state))
    forEach(podVolumes, ({ isInMemory, files }, name) => {
      if (!isInMemory && files !== null) volumes.push({ uid: view.uid, name, diskBytes: usageOf(files) });
    });
  const memoryBytes = containers.reduce((sum, container) => sum + container.memoryBytes, systemMemory(state));
  return { memoryBytes, diskBytes: diskUsed(state), containers, volumes };
}

function systemMemory({ systemLoad, hostVolumes }: RuntimeState): number {
  return systemLoad.memoryBytes + usageOf(get(hostVolumes, "/dev/shm")?.files ?? null);
}

/** The kubelet deletes the volumes of a Pod that has ended. */
export function podsWithVolumes(state: RuntimeState): readonly Sandbox[] {
  return values(state.sandboxes).filter(({ view }) => view.state === "ready");
}

export function imageBytes({ images }: RuntimeState): number {
  return values(images).reduce((sum, image) => sum + blocksOf(image), 0);
}

/** A container that has exited counts as collected. */
export function storageOf(container: Container): number {
  if (container.main === undefined) return 0;
  return BLOCK_BYTES + usageOf(container.root) + blocksOf({ sizeBytes: logBytes(container) });
}

function diskUsed(state: RuntimeState): number {
  let used = state.systemLoad.diskBytes + imageBytes(state) + diskUsageOf(state.hostVolumes);
  for (const { volumes } of podsWithVolumes(state)) used += diskUsageOf(volumes);
  for (const container of values(state.containers)) used += storageOf(container);
  return Math.min(DISK_BYTES, used);
}

/** Gives a view of the node's files the free space of the node's disk. */
export function withFreeSpace(state: RuntimeState, start: Disk): Disk {
  const written = ({ root, volumes, node }: Disk): number =>
    usageOf(root) + diskUsageOf(volumes) + (node === undefined ? 0 : written(node.disk));
  let availableBytes: number | undefined;
  return {
    ...start,
    freeBytes: (disk) => (availableBytes ??= DISK_BYTES - diskUsed(state) + written(start)) - written(disk),
  };
}

/** What containers have written to volumes in memory. All of it counts for the first running container of the Pod. */
function filesInMemory(state: RuntimeState, container: Container): number {
  const sandbox = sandboxOf(state, container);
  let used = 0;
  forEach(sandbox?.volumes ?? null, ({ isInMemory, isReplaced, files }) => {
    if (isInMemory && !isReplaced) used += usageOf(files);
  });
  return used >= MEBIBYTE && containersIn(state, sandbox).find(({ main }) => main !== undefined) === container
    ? used
    : 0;
}

/** The time, the stream and the tag before each line of a log file, and its line break. */
const LOG_LINE_BYTES = 41;
/** Source: the kubelet's containerLogMaxSize of 10Mi and containerLogMaxFiles of 5. */
const LOG_BYTES_MAX = 50 * MEBIBYTE;
const meanLineLengths = new WeakMap<Container["log"], number>();

/** Lines that are no longer kept count with the mean length of the others. */
export function logBytes({ log, logCount }: Container): number {
  const mean =
    meanLineLengths.get(log) ?? log.reduce((sum, { text }) => sum + text.length, 0) / Math.max(1, log.length);
  meanLineLengths.set(log, mean);
  return Math.min(LOG_BYTES_MAX, Math.floor((mean + LOG_LINE_BYTES) * logCount + 0.5));
}

/** Returns when memory usage reaches `bytes` at the current growth rate, or undefined if it never does. */
export function memoryReaches(state: RuntimeState, bytes: number, now: Millis): Millis | undefined {
  let used = systemMemory(state);
  let perSecond = 0;
  forEach(state.containers, (container) => {
    const growth = totalGrowth(container, now);
    used += growth.bytes + filesInMemory(state, container);
    perSecond += growth.bytesPerSecond;
  });
  if (used >= bytes) return now;
  return perSecond <= 0 ? undefined : now + Math.ceil(((bytes - used) * 1000) / perSecond);
}

/** Images that no container uses may go when the disk is full. Source: pkg/kubelet/images/image_gc_manager.go DeleteUnusedImages. */
export function withoutUnusedImages(state: RuntimeState): RuntimeState {
  const used = new Set<string>();
  forEach(state.containers, (container) => {
    used.add(container.view.image);
  });
  let { images } = state;
  forEach(state.images, (image, name) => {
    if (!used.has(name) && !used.has(image.reference)) images = remove(images, name);
  });
  return { ...state, images };
}

/** Files or processes of at least this size make the runtime check the node's load. */
const SIGNIFICANT_BYTES: number = 64 * MEBIBYTE;

/** Whether a container's memory grows by itself, or the container holds enough to matter. */
export function affectsNodeLoad(state: RuntimeState, container: Container | undefined, now: Millis): boolean {
  if (container === undefined) return false;
  const { bytes, bytesPerSecond } = totalGrowth(container, now);
  const volumes = values(sandboxOf(state, container)?.volumes ?? null);
  const files = volumes.reduce((sum, volume) => sum + usageOf(volume.files), usageOf(container.root));
  return bytesPerSecond > 0 || Math.max(bytes, files) >= SIGNIFICANT_BYTES;
}

/** Notifies the kubelet once if memory usage has reached its threshold. Otherwise sets a timer for when it will. */
export function checkMemoryThreshold(state: RuntimeState, now: Millis): Outcome<RuntimeState> {
  const { loadWatch } = state;
  if (loadWatch === undefined) return { state, effects: [] };
  const at = memoryReaches(state, loadWatch.memoryBytes, now);
  if (at !== now) return { state, effects: at === undefined ? [] : [{ kind: "wake", key: "load", at }] };
  return reportHighLoad(state);
}

/** Checks the disk threshold, and then the memory threshold. */
export function checkLoadThresholds(state: RuntimeState, now: Millis): Outcome<RuntimeState> {
  const { loadWatch } = state;
  const isFull = loadWatch !== undefined && loadOf(state, now).diskBytes >= loadWatch.diskBytes;
  return isFull ? reportHighLoad(state) : checkMemoryThreshold(state, now);
}

function reportHighLoad(state: RuntimeState): Outcome<RuntimeState> {
  const effects: readonly Effect[] = [{ kind: "send", to: state.settings.kubelet, message: { kind: "load-high" } }];
  return { state: { ...state, loadWatch: undefined }, effects };
}
