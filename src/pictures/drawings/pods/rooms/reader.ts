// The containers of one Pod during a run, with their ports, volumes and files.
import { type ContainerPort, containerPorts, exec, type PodInside, viewFacts, type World } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { findObject } from "../../reading/lookup.ts";
import { countWhere } from "../../reading/measures.ts";
import { scenesOf } from "../../reading/scenes.ts";

export interface RoomsOptions {
  /** By default, the Pod with the most containers. */
  readonly pod?: string;
  /** The paths to watch in each container. They are drawn in place of the ports. */
  readonly files?: Readonly<Record<string, readonly string[]>>;
}

type Container = PodInside["containers"][number];

export interface RoomFile {
  readonly name: string;
  readonly exists: boolean;
  readonly volume: string | undefined;
  readonly isReadOnly: boolean;
}

export interface Room extends Pick<Container, "name" | "role" | "restarts"> {
  readonly state: "waiting" | "running" | "unready" | "completed" | "crashed";
  readonly files: readonly RoomFile[];
}

export interface RoomsScene {
  readonly name: string;
  readonly uid: string;
  readonly ip: string | undefined;
  readonly rooms: readonly Room[];
  readonly ports: readonly ContainerPort[];
}

/** The share of the run at which the last scene stands. */
const REVEAL = 0.9;

export const roomsReader: Reader<"rooms", readonly RoomsScene[]> = {
  read: roomsOf,
  showsTrouble: (scenes) =>
    scenes.some(({ rooms }) => rooms.some(({ state }) => state === "crashed")) ||
    scenes.at(-1)?.rooms.some(({ state }) => state === "unready") === true,
  measures: (scenes) => {
    const rooms = scenes.at(-1)?.rooms ?? [];
    return [countWhere("containersRunning", rooms, ({ state }) => state === "running" || state === "completed")];
  },
  replay: (scenes) => ({ isEmpty: scenes.length === 0 }),
};

export function roomsOf(run: RecordedRun, picture: Picture): PictureResult<readonly RoomsScene[]> {
  const scenes = scenesOf<RoomsScene>(run, (world) => sceneOf(world, picture as Picture & RoomsOptions));
  const { rooms = [], ports = [], ip } = scenes.at(-1) ?? {};
  return {
    data: scenes,
    facts: {
      refused: ports.filter(({ isRefused }) => isRefused).length,
      waiting: rooms.filter(({ state }) => state === "waiting").length,
      missing: rooms.flatMap(({ files }) => files).filter(({ exists }) => !exists).length,
      sameAddress: ip === scenes[0]?.ip,
    },
    reveal: REVEAL,
  };
}

/** Undefined for a moment that is left out. */
function sceneOf(world: World, { pod: prefix, files }: RoomsOptions): RoomsScene | undefined {
  const { pod } = viewFacts.pod(world, prefix);
  if (pod === undefined) return undefined;
  const [name = "", namespace = "default"] = pod.name.split("/").toReversed();
  const exists = (container: string, path: string): boolean =>
    exec(world, `kubectl exec -n ${namespace} ${name} -c ${container} -- ls ${path}`).exitCode === 0;
  // Files can be read only in a container that accepts commands.
  if (Object.keys(files ?? {}).some((container) => !exists(container, "/"))) return undefined;
  if (files !== undefined && pod.containers.some(({ health }) => health !== "ready")) return undefined;
  const uid = findObject(world, "pods", name, namespace)?.metadata.uid ?? "";
  const ports = files === undefined ? containerPorts(world, pod.node ?? "", uid) : [];
  // Until the kubelet notices an exit, only a refused port tells that it was a crash.
  if (pod.containers.some(hasExitedUnnoticed) && !ports.some(({ isRefused }) => isRefused)) return undefined;
  const fileOf = (container: Container, path: string): RoomFile => {
    const mount = container.mounts.find((candidate) => path.startsWith(`${candidate.path}/`));
    return {
      name: path.slice(path.lastIndexOf("/") + 1),
      exists: exists(container.name, path),
      volume: mount?.volume,
      isReadOnly: mount?.isReadOnly ?? false,
    };
  };
  const rooms = pod.containers.map((container): Room => {
    const isRefused = ports.some((port) => port.isRefused && port.container === container.name);
    return {
      name: container.name,
      role: container.role,
      restarts: container.restarts,
      state: isRefused && container.processes.length === 0 ? "crashed" : stateOf(container),
      files: (files?.[container.name] ?? []).map((path) => fileOf(container, path)),
    };
  });
  return { name, uid, ip: pod.ip, rooms, ports };
}

function stateOf({ health, processes, role }: Container): Room["state"] {
  if (health === "ready") return "running";
  if (processes.length > 0) return role === "app" ? "unready" : "running";
  if (health === "completed") return "completed";
  return health === "failing" ? "crashed" : "waiting";
}

/** The status still says that it runs. Only "running, but not ready" is a message rather than a string. */
function hasExitedUnnoticed({ state, processes }: Container): boolean {
  return processes.length === 0 && (state === "Running" || typeof state !== "string");
}
