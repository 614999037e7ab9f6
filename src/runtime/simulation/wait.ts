import {
  accessesOf,
  type Api,
  type CommandAccesses,
  objectAt,
  objectsIn,
  type Stored,
  type World,
} from "@workbook/engine";
import type { Obstacle, Wait } from "../protocol/wait.ts";
import type { LabState } from "./lab-state.ts";
import { OPEN_ENDED } from "./speed.ts";

export function waitOf({ lab, head, typed, running, sides }: LabState): Wait | undefined {
  const active = [running, ...Object.values(sides).map((side) => side.running)];
  const newest = typed.findLast(({ command }) => active.some((one) => one?.command === command));
  if (newest === undefined) return undefined;
  const { command, line } = newest;
  const { reads, writes, tries, waitingProgram = [] } = accessesOf(head, command);
  const program = waitingProgram.join(" ");
  const removes = /[ =](?:delete|drain|uninstall|replace)\b/.test(program.replace(/ -- .*/s, ""));
  const obstacle =
    removes && lab.traits?.isUnaided !== true
      ? firstObstacle(head, [...writes, ...tries, ...(writes.length === 0 ? reads : [])])
      : undefined;
  return { command, line, program, isOpenEnded: OPEN_ENDED.test(program), obstacle };
}

const OBJECT_PATH = /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/]+)(\/eviction)?/;

function firstObstacle(world: World, accesses: CommandAccesses["writes"]): Obstacle | undefined {
  for (const { how, name: path } of accesses) {
    const [, group = "", namespace, plural, name = "", eviction] = OBJECT_PATH.exec(path) ?? [];
    if (plural === undefined) continue;
    const metadata = objectAt(world, { group, plural, name, ...(namespace !== undefined && { namespace }) })?.metadata;
    if (metadata?.deletionTimestamp !== undefined) return whyNotGone(world, plural, metadata);
    if (metadata !== undefined && how === "tried" && eviction !== undefined)
      return { kind: "budget", name, holder: "" };
  }
  return undefined;
}

function whyNotGone(world: World, plural: string, metadata: Api.ObjectMeta): Obstacle {
  const { name = "", namespace = "", finalizers = [] } = metadata;
  const pods = plural === "persistentvolumeclaims" ? objectsIn(world, { plural: "pods", namespace }) : [];
  const user = (pods as readonly Stored.Pod[]).find(({ spec }) =>
    spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === name),
  );
  if (user !== undefined) return { kind: "claim", name, holder: user.metadata.name };
  if (finalizers.length > 0) return { kind: "finalizers", name, holder: finalizers.join(", ") };
  return { kind: plural === "pods" ? "pod" : "object", name, holder: "" };
}
