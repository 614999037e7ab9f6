// The data of the bakery drawing, which shows what the containers of a Pod share. Its two containers are called `shop`
// and `baker`. Customers order goods from the shop, which can get them from the baker only through something shared:
// the network, a volume, shared memory or a signal. In a figure, two other containers take their places.
import type { PictureOptions } from "@workbook/labs";

export const CONTAINER_NAMES = ["shop", "baker"] as const;

/** One of the two containers. */
export type ContainerName = (typeof CONTAINER_NAMES)[number];
/** A value for each of the two containers. */
export type Pair<Value> = Readonly<Record<ContainerName, Value>>;
/** What a customer can order: `coffee`, `cake` or `bread`. */
export type Good = Required<PictureOptions["bakery"]>["orders"][number];
/** What a request or a file has yielded: the right content, spoiled content, or none. */
export type Quality = "fresh" | "burnt" | "missing";

/** The data of the whole picture. A part is undefined unless the level is about it. */
export interface Bakery extends Pair<BakeryContainer> {
  /** The optional parts that the level wants drawn, such as `ports` or `volume`. */
  readonly show: PictureOptions["bakery"]["show"];
  /** Whether it is the picture of a task. */
  readonly hasGoals: boolean;
  readonly orders: readonly Order[];
  /** The request that customers send in place of orders, and its response. */
  readonly visit?: { readonly path: string; readonly hasPassed: boolean; readonly text: string } | undefined;
  /** The files to draw in place of the bread. */
  readonly files?: Pair<readonly ShelfFile[]> | undefined;
  /** The address with which the shop's Pod began, if it now has another. */
  readonly lostAddress?: string | undefined;
  /** All of the `containers`, if a figure names more than two. */
  readonly row?: readonly RowContainer[] | undefined;
  /** The states that are played before this one. */
  readonly earlier?: readonly Bakery[];
  /** Whether the shop's Pod has been replaced since the level began. */
  readonly isNewPod: boolean;
  readonly call: BakerCall | undefined;
  readonly bread: Bread | undefined;
  readonly signal: Signal | undefined;
  readonly memory: Memory | undefined;
  readonly sandbox: Sandbox | undefined;
  readonly placement: BakeryPlacement | undefined;
}

/** The state of one of the two containers. */
export interface BakeryContainer {
  readonly name: string;
  /** Undefined if no Pod has this container. */
  readonly pod: string | undefined;
  readonly address: string | undefined;
  readonly node: string | undefined;
  /** The CPU that it requests, in millicores. */
  readonly cpuMillis: number;
  readonly hostname: string;
  /** It is `refused` if the port that it wants is in use. */
  readonly state: "running" | "refused" | "stopped" | "pending";
  readonly restarts: number;
  /** The port that it holds or was refused. */
  readonly port: number | undefined;
  /** How long it waits before it starts to listen. */
  readonly startSeconds: number;
  /** Its main process. */
  readonly process: { readonly pid: number; readonly name: string } | undefined;
  /** Whether its Pod shares the node's IPC namespace (`hostIPC`). */
  readonly hasHostIpc: boolean;
}

export interface RowContainer extends Pick<BakeryContainer, "name" | "pod"> {
  /** Whether its Pod has been replaced during the run. */
  readonly isReplaced: boolean;
  /** The first of its files that are watched. */
  readonly file: ShelfFile | undefined;
}

/** A customer's request to the shop, and its result. */
export interface Order {
  readonly good: Good;
  readonly quality: Quality;
}

export interface ShelfFile {
  /** Its path, from the longest wording to the shortest. */
  readonly captions: readonly string[];
  readonly quality: Quality;
  readonly content: string;
  /** Whether it was there at the start, and no longer is. */
  readonly isLost?: boolean;
}

/** An HTTP request, such as the shop's to the address in its variable `BAKER`. */
export interface BakerCall {
  readonly from: ContainerName;
  readonly address: string;
  /** The port that it calls. Undefined for a failed request to a host other than the caller's own Pod. */
  readonly port: number | undefined;
  readonly error: string | undefined;
}

/** The file that the baker writes to its `OVEN` directory, and that the shop reads from its `SHELF` directory. */
export interface Bread extends Pair<{ readonly directory: string; readonly quality: Quality }> {
  /** The name of the volume that the baker mounts at its `OVEN` directory. */
  readonly volume: string | undefined;
  readonly isEmptyDir: boolean;
  /** Whether the file gets across in shared memory instead. */
  readonly isMemory?: boolean;
  /** Where the shop mounts that volume. */
  readonly mountPath: string | undefined;
}

/** For the level about shared memory: which directories are shared without a volume, and where the shop looks. */
export interface Memory {
  readonly directories: readonly Directory[];
  /** The two parts of the shop's `SHELF`, such as `/dev/shm` and `bakery`. */
  readonly directory: string;
  readonly subdirectory: string;
}

/** A directory such as `/tmp`, in which the baker writes the file HOSTNAME/bread. */
export interface Directory {
  readonly path: string;
  /** What the baker itself reads from that file. */
  readonly quality: Quality;
  /** Whether the shop can read that file. */
  readonly isShared: boolean;
}

/** The sandbox of the shop's Pod, whose pause container holds the Pod's address. */
export interface Sandbox {
  readonly address: string | undefined;
  /** The address with which the level began, if the Pod now has another. */
  readonly lostAddress: string | undefined;
  /** Whether the Pod has had another sandbox before. */
  readonly isRecreated: boolean;
  /** Whether the learner has found the pause process. Until then, the picture hides it. */
  readonly isPauseSeen: boolean;
}

/** What decides whether the containers fit on the nodes. */
export interface BakeryPlacement {
  readonly nodes: readonly { readonly name: string; readonly cpuMillis: number }[];
  /** Whether the learner has looked up the Pod's status, and its CPU requests. Until then, the picture hides them. */
  readonly isStatusSeen: boolean;
  readonly areRequestsSeen: boolean;
  /** The millicores that each container needs. */
  readonly needs: Readonly<Record<string, number>>;
  /** A container on a node that requests less CPU than it needs. */
  readonly shortOfCpu: ContainerName | undefined;
}

/** The signal that the baker sends. */
export interface Signal {
  /** Whether the containers share one PID namespace. */
  readonly isShared: boolean;
  /** The container whose process gets it. Undefined if the baker sees no such process. */
  readonly receiver: ContainerName | "pause" | undefined;
}
