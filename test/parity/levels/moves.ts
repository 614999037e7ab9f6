// Translates a level's own traffic and faults for scenario.ts. The simulation only says which Pod a move means.
import { advance, type Fault, objectsIn, type World } from "@workbook/engine";
import { begin, type Lab } from "@workbook/labs";
import type { Seen, Step } from "../../../labs/scenario/step.ts";

export type RealMove = { readonly at: number } & Action;

type Action =
  | { readonly kind: "command"; readonly line: string }
  | { readonly kind: "traffic"; readonly service: string; readonly port: number; readonly perSecond: number }
  | { readonly kind: "lag"; readonly millis: number }
  | { readonly kind: "database"; readonly isUp: boolean }
  /** `pod` is an index into the Pods, sorted by name. */
  | { readonly kind: "change"; readonly pod: number; readonly change: string };

export function movesOf(lab: Lab): readonly RealMove[] {
  const { staged } = begin(lab, lab.solution, { seed: lab.seed, count: 1 });
  // A Deployment that has just been applied has no Pods yet.
  const world = advance(staged.world, { for: 1000 });
  return lab.play
    .moves({}, world)
    .flatMap(({ atMillis, steps }) =>
      steps.flatMap((step) => actionsOf(step, world)).map((action) => ({ at: atMillis / 1000, ...action })),
    );
}

function actionsOf(step: Step, world: World): readonly Action[] {
  if (typeof step === "function") return step({ world } as Seen).flatMap((next) => actionsOf(next, world));
  if (typeof step === "string") return [{ kind: "command", line: step }];
  if ("background" in step) return [step.background].flat().map((line) => ({ kind: "command", line }));
  if ("faults" in step) return step.faults.map((fault) => actionOf(fault, world));
  if ("kind" in step) return [actionOf(step, world)];
  throw new Error(`The real nodes cannot take the step ${JSON.stringify(step)}.`);
}

function actionOf(fault: Fault, world: World): Action {
  if (fault.kind === "slow" && fault.to.endsWith("/kube-proxy")) return { kind: "lag", millis: fault.delayMillis };
  if (fault.kind === "outside") return { kind: "database", isUp: fault.condition === "up" };
  if (fault.kind === "container") {
    const pods = objectsIn(world, { group: "", plural: "pods" }).filter(({ metadata }) => !metadata.deletionTimestamp);
    const names = pods.map(({ metadata }) => metadata.name ?? "").toSorted();
    return { kind: "change", pod: Math.max(0, names.indexOf(fault.pod)), change: fault.change };
  }
  if (fault.kind === "traffic" && "service" in fault.client.to && fault.client.exchange.kind === "http") {
    const service = fault.client.to.service.replace("default/", "");
    return { kind: "traffic", service, port: fault.client.exchange.port, perSecond: fault.client.ratePerSecond };
  }
  throw new Error(`The real nodes cannot have the fault ${JSON.stringify(fault)}.`);
}
