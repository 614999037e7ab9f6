// Which password `api` has, on a day on which it changes.
import type { World } from "@workbook/engine";
import { worldAt } from "../../../../runtime/simulation/timeline.ts";
import type { PictureRun } from "../../contract.ts";
import { tryLines } from "../../sketch/commands.ts";
import type { Bar, Row, Span } from "../../sketch/model.ts";
import { faultIn, say } from "../../sketch/reading.ts";
import type { Day } from "./day.ts";
import { podsLabeled } from "./parts.ts";

interface Password {
  readonly changedAt: number;
  readonly arrivedAt?: number;
  /** Why it can never arrive. */
  readonly obstacle?: "variableStays" | "frozenCopy" | undefined;
}

const STEP_MILLIS = 10_000;

export function readPassword({ world, worlds }: PictureRun, day: Day): Password | undefined {
  const changedAt = day.passwordChangedAt;
  if (changedAt === undefined) return undefined;
  const passwordAt = (time: number): string => passwordIn(worldAt({ marks: worlds.slice(1) }, time));
  const old = passwordAt(day.from);
  if (passwordIn(world) === old) return { changedAt, obstacle: obstacleIn(world) };
  let time = changedAt + STEP_MILLIS;
  while (time < day.to && passwordAt(time) === old) time += STEP_MILLIS;
  return { changedAt, arrivedAt: Math.min(time, day.to) };
}

function passwordIn(world: World): string {
  return inApi(world, 'printenv DATABASE_PASSWORD || cat "$DATABASE_PASSWORD_FILE"');
}

function obstacleIn(world: World): Password["obstacle"] {
  if (inApi(world, "printenv DATABASE_PASSWORD") !== "") return "variableStays";
  const mounts = podsLabeled(world, "api")[0]?.spec.containers[0]?.volumeMounts ?? [];
  return mounts.some(({ subPath }) => subPath) ? "frozenCopy" : undefined;
}

function inApi(world: World, command: string): string {
  const [pod] = podsLabeled(world, "api");
  return pod === undefined
    ? ""
    : tryLines(world, `kubectl exec -n default ${pod.metadata.name} -- sh -c '${command}'`).stdout;
}

export function passwordRows({ from, to }: Span, password: Password | undefined): readonly Row[] {
  if (password === undefined) return [];
  const { changedAt, arrivedAt, obstacle } = password;
  const old: Bar = { from, to: arrivedAt ?? to, paint: "orange", text: say("oldPassword") };
  const bars: readonly Bar[] =
    arrivedAt === undefined ? [old] : [old, { from: arrivedAt, to, paint: "teal", text: say("newPassword") }];
  const notes = obstacle === undefined ? [] : [faultIn({ from: changedAt, to }, say(obstacle))];
  return [{ title: say("password"), subtitle: say("inApi"), glyph: "key", color: "gray", bars, notes }];
}
