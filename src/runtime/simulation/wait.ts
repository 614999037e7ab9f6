import { accessesOf, type CommandAccesses, objectAt, objectsIn, type Stored, type World } from "@workbook/engine";
import type { Obstacle, Wait } from "../protocol/wait.ts";
import type { LabState } from "./lab-state.ts";
import { isTimed, OPEN_ENDED } from "./speed.ts";

export function waitOf({ lab, head, typed, running, sides }: LabState): Wait | undefined {
  const active = [running, ...Object.values(sides).map((side) => side.running)];
  const newest = typed.findLast(({ command }) => active.some((one) => one?.command === command));
  if (newest === undefined) return undefined;
  const { command, line } = newest;
  const { reads, writes, tries, waitingProgram = [] } = accessesOf(head, command);
  const program = waitingProgram.join(" ");
  // In an incident and an exam, finding the obstacle is the exercise.
  const removes = !isTimed(lab.id) && /[ =](?:delete|drain|uninstall|replace)\b/.test(program.replace(/ -- .*/s, ""));
  const obstacle = removes
    ? firstObstacle(head, [...writes, ...tries, ...(writes.length === 0 ? reads : [])])
    : undefined;
  return { command, line, program, isOpenEnded: OPEN_ENDED.test(program), obstacle };
}

const OBJECT_PATH = /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/]+)(\/eviction)?/;

function firstObstacle(world: World, accesses: CommandAccesses["writes"]): Obstacle | undefined {
  for (const { how, name: path } of accesses) {
    const [, group = "", namespace, plural = "", name = "", eviction] = OBJECT_PATH.exec(path) ?? [];
    const place = { group, plural, ...(namespace !== undefined && { namespace }) };
    const metadata = plural === "" ? undefined : objectAt(world, { ...place, name })?.metadata;
    if (metadata === undefined) continue;
    if (metadata.deletionTimestamp === undefined) {
      if (how === "tried" && eviction !== undefined) return { kind: "budget", name, holder: "" };
      continue;
    }
    const pods = plural === "persistentvolumeclaims" ? objectsIn(world, { ...place, plural: "pods" }) : [];
    const user = (pods as readonly Stored.Pod[]).find(({ spec }) =>
      spec?.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === name),
    );
    if (user !== undefined) return { kind: "claim", name, holder: user.metadata.name };
    const holder = metadata.finalizers?.join(", ") ?? "";
    return { kind: holder === "" ? (plural === "pods" ? "pod" : "object") : "finalizers", name, holder };
  }
  return undefined;
}
