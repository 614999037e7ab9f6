// One container's health during a test run, with its probes, its customers and the task's goals.
import type { PictureOptions } from "@workbook/labs";
import type { PictureResult, Reader, Run } from "../../contract.ts";
import { livesOf } from "../../reading/pod-life.ts";
import { type SampledRun, sampleRun, spansOf } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";
import { type Phase, phasesOf } from "../lifelines/read-phases.ts";
import { type ProbeRow, probeRowsOf } from "../lifelines/read-probes.ts";
import { type Customer, customersOf } from "./read-customers.ts";

type Options = PictureOptions["vitals"];

export interface Goal extends Span {
  readonly kind: NonNullable<Options["goals"]>[number]["kind"];
}

export interface VitalsPicture {
  readonly length: number;
  readonly name: string;
  readonly phases: readonly Phase[];
  readonly kills: readonly number[];
  readonly probes: readonly ProbeRow[];
  readonly customers: readonly Customer[];
  /** When a probe kept a container that had started out of its Services. */
  readonly unready: readonly Span[];
  readonly goals: readonly Goal[];
  readonly isSolved?: boolean | undefined;
  readonly hangAt?: number | undefined;
  /** Of a server outside the cluster. */
  readonly outage?: (Span & { readonly name: string }) | undefined;
  /** A Pod of another application that takes customers too. */
  readonly spare?: string | undefined;
}

const NO_POD = { phases: [], kills: [], probes: [], customers: [], unready: [], goals: [] };

export const vitalsReader: Reader<"vitals", VitalsPicture> = {
  read: vitalsOf,
  showsTrouble: ({ customers, isSolved = customers.every(({ isServed }) => isServed) }) => !isSolved,
  measures: () => [],
  replay: ({ phases, length }) => ({ isEmpty: phases.length === 0, window: { from: 0, to: length } }),
};

function vitalsOf(recorded: Run, { app, goals: wanted = [] }: Options): PictureResult<VitalsPicture> {
  const run = sampleRun(recorded);
  const { length } = run;
  const lives = livesOf(run);
  const replicas = lives.filter(({ name }) => name === app || name.startsWith(`${app}-`));
  const hang = run.lines.find(({ reason, facts }) => reason === "ContainerDisturbed" && facts?.["change"] === "hang");
  const life = replicas.find(({ name }) => String(hang?.facts?.["pod"]).endsWith(`/${name}`)) ?? replicas[0];
  if (life === undefined) return { data: { ...NO_POD, name: app, length } };
  const phases = phasesOf(run, life);
  const starts = phases.filter(({ state }) => state === "starting").map(({ from }) => from);
  const probes = probeRowsOf(run, life, starts);
  const outage = outageOf(run);
  const goals = wanted.map(({ kind, fromSeconds, toSeconds }) => ({
    kind,
    from: fromSeconds * 1000,
    to: toSeconds * 1000,
  }));
  const unready = spansOf(run, (sample) => {
    const { pod, container } = life.activityAt(sample) ?? {};
    return container && container.state !== "starting" && pod?.status.containerStatuses?.[0]?.ready === false;
  });
  const served = goals.filter(({ kind }) => kind === "serve");
  const customers = customersOf(run, life, served);
  const hasOthers = customers.some(({ pod }) => pod === "other");
  return {
    data: {
      length,
      name: app,
      phases,
      kills: life.sigterms,
      probes,
      customers,
      unready,
      goals,
      isSolved: recorded.isSolved,
      hangAt: hang?.at,
      outage,
      spare: lives.find((other) => hasOthers && !replicas.includes(other))?.name,
    },
  };
}

function outageOf({ lines, length }: SampledRun): VitalsPicture["outage"] {
  const [down, up] = lines.filter(({ reason }) => reason === "OutsideHostChanged");
  return down && { name: down.actor.replace("outside/", ""), from: down.at, to: up?.at ?? length };
}
