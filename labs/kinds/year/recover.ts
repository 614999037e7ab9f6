// What happens between two days of a year. Nothing is measured meanwhile, and data that was lost stays lost.
import { advance, advanceWhen, exec, type Fault, inject, interrupt, outcomeOf, type World } from "@workbook/engine";
import { stage } from "../../grading/stage.ts";
import type { Lab, Submission } from "../../model/lab.ts";
import { type YearDay, yearOf } from "../../format/stages/year.ts";
import { cordonedNodesOf, sceneOf } from "./scene.ts";

interface Aftermath {
  readonly lab: Lab;
  readonly submission: Submission;
  readonly day: YearDay;
  /** The world at the start of the day. */
  readonly before: World;
  readonly faults: readonly Fault[];
}

const POLL_MILLIS = 10_000;
const POLLS_MAX = 12;

/** Ends the clients and the faults, applies the files again if a command may have changed the objects, and waits for the Pods. */
export function recover(from: World, { lab, submission, day, before, faults }: Aftermath): World {
  const commands = Array.from({ length: from.visitors - before.visitors }, (_, index) => before.visitors + index + 1);
  const running = commands.filter((command) => outcomeOf(from, command).exitCode === undefined);
  const repaired = repairsOf(faults).reduce(inject, running.reduce(interrupt, from));
  const namespace = yearOf(lab.stage)?.namespaces[0] ?? "default";
  const lines = [...cordonedNodesOf(repaired).map((name) => `kubectl uncordon ${name}`), ...day.cleanUp];
  let world = lines.reduce((next, line) => exec(next, line).world, repaired);
  if (commands.length > 0) ({ world } = stage(lab, submission, world));
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    world = advance(world, { for: POLL_MILLIS });
    const scene = sceneOf(world, namespace);
    if (scene.every(({ state, pods }) => state === "ready" && pods.every((pod) => pod[1] === "ready"))) break;
  }
  // As before a grade's first fault, because a Pod without a probe is ready before it listens.
  return advanceWhen(world, lab.play.isWarm, lab.play.warmUpMillis).world;
}

/** The repairs that the day has not made itself. */
function repairsOf(faults: readonly Fault[]): readonly Fault[] {
  const keys = faults.map(keyOf);
  const repairs = faults.flatMap((fault, index) =>
    repairOf(fault).filter((repair) => !keys.includes(keyOf(repair), index + 1)),
  );
  return [...new Map(repairs.map((repair) => [keyOf(repair), repair])).values()];
}

function keyOf(fault: Fault): string {
  return JSON.stringify(fault, Object.keys(fault).toSorted());
}

function repairOf(fault: Fault): readonly Fault[] {
  if (fault.kind === "traffic") return [{ kind: "end-traffic", name: fault.client.name }];
  if (fault.kind === "shop-customers")
    return [{ kind: "kill", process: `internet/shop-customers-${fault.customers.name}` }];
  if (fault.kind === "crash-host") return [{ kind: "boot-host", host: fault.host }];
  if (fault.kind === "shut-down") return [{ kind: "boot-host", host: fault.node }];
  if (fault.kind === "kill") return [{ kind: "restart", process: fault.process }];
  if (fault.kind === "pause") return [{ kind: "resume", process: fault.process }];
  if (fault.kind === "outside") return fault.condition === "up" ? [] : [{ ...fault, condition: "up" }];
  return fault.kind === "cut" || fault.kind === "slow" || fault.kind === "reject"
    ? [{ kind: "heal", id: fault.id }]
    : [];
}
