// Simulates the days of the test, each in a cluster of its own. They do not depend on the learner's rule, so every answer shares them.
import { boot, objectsIn, type SampleSource, samplesOf, type Topology, type World } from "@workbook/engine";
import { advance, exec, inject, writeFile } from "../../../checks/unrecorded.ts";
import { HOME } from "../../../scenario/environment.ts";
import { type DayEvent, type EventKind, HOUR, MINUTE, type Schedule, SCHEDULES, TRAFFIC } from "./schedule.ts";

export interface Day extends Schedule {
  readonly samples: SampleSource;
}

/** Every day is April 22, 2026, in UTC. */
export const MIDNIGHT = 1_776_816_000_000;
export const DAY: number = 24 * HOUR;

/** No node fails, so the cluster needs no heartbeats, and a quiet hour takes next to no steps. */
const TOPOLOGY: Topology = {
  nodes: [{ name: "worker-1", images: "all" }],
  addOns: ["prometheus", "ingress-controller"],
  epochMillis: MIDNIGHT,
  controllers: ["deployment", "replica-set", "endpoint-slice", "service-account", "node-lifecycle"],
  heartbeats: "once",
  events: "traced",
  bootstrap: "minimal",
  tokens: "named",
};

/** The share of requests that go to a broken page. It is above the threshold of the chapter's rule. */
const USUAL_ERRORS = 0.06;

type Change = (world: World) => World;

export function simulateDays(manifest: string): readonly Day[] {
  const booted = inject(boot(TOPOLOGY, { seed: 1 }), {
    kind: "kill",
    process: "control-plane/node-lifecycle-controller",
  });
  const start = command("kubectl apply -f shop.yaml; sleep 30")(writeFile(booted, `${HOME}shop.yaml`, manifest));
  return SCHEDULES.map((schedule) => {
    const changes = [...TRAFFIC.flatMap(trafficChanges), ...schedule.events.flatMap(eventChanges)];
    const last = changes
      .toSorted(([one], [other]) => one - other)
      .reduce((world, [at, change]) => change(advance(world, { until: at })), start);
    const samples = samplesOf(advance(last, { until: DAY }));
    if (samples === undefined) throw new Error("the days' cluster has Prometheus");
    return { ...schedule, samples: withCache(samples) };
  });
}

function trafficChanges([hour, rate]: (typeof TRAFFIC)[number], index: number): readonly (readonly [number, Change])[] {
  const end = (TRAFFIC[index + 1]?.[0] ?? 24) * HOUR;
  return [
    [hour * HOUR, startFlow(`pages-${hour}`, "/", (1 - USUAL_ERRORS) * rate)],
    [hour * HOUR, startFlow(`reports-${hour}`, "/report", USUAL_ERRORS * rate)],
    [end, endFlow(`pages-${hour}`)],
    [end, endFlow(`reports-${hour}`)],
  ];
}

/** What begins each kind of event, and what ends it. */
const EVENTS: Readonly<Record<EventKind, readonly [Change, Change]>> = {
  "bad-replica": [disturb("break", 1), disturb("heal", 1)],
  "bad-release": [
    command("kubectl set env deployment shop HTTP_PATHS=/=500,/report=500"),
    command("kubectl rollout undo deployment shop"),
  ],
  "no-endpoints": [
    command("kubectl set selector service shop app=store"),
    command("kubectl set selector service shop app=shop"),
  ],
  rollout: [command("kubectl rollout restart deployment shop"), (world) => world],
  spike: [disturb("break"), disturb("heal")],
  "replica-down": [disturb("close", 1), disturb("heal", 1)],
  crawler: [startFlow("crawler", "/sitemap", 10), endFlow("crawler")],
  backup: [disturb("close"), disturb("heal")],
};

function eventChanges({ kind, from, to }: DayEvent): readonly (readonly [number, Change])[] {
  const [begin, end] = EVENTS[kind];
  return [
    [from, begin],
    [to, end],
  ];
}

function command(line: string): Change {
  return (before) => {
    const { world, exitCode, stderr } = exec(before, line);
    if (exitCode !== 0) throw new Error(`${line}: ${stderr}`);
    return world;
  };
}

function disturb(change: string, podCount = Infinity): Change {
  return (before) =>
    objectsIn(before, { plural: "pods", namespace: "default" })
      .slice(0, podCount)
      .reduce(
        (world, { metadata }) => inject(world, { kind: "container", namespace: "default", pod: metadata.name, change }),
        before,
      );
}

function startFlow(name: string, path: string, ratePerSecond: number): Change {
  const exchange = { kind: "http", port: 80, path } as const;
  const client = { name, to: { service: "kube-system/ingress-controller" }, exchange, ratePerSecond };
  return (world) => inject(world, { kind: "traffic", client });
}

function endFlow(name: string): Change {
  return (world) => inject(world, { kind: "end-traffic", name });
}

/** The number of selectors whose samples a day keeps. */
const SELECTORS_MAX = 12;

/** Most answers use the same few selectors, and a query ignores samples outside its period. */
function withCache(source: SampleSource): SampleSource {
  const known = new Map<string, ReturnType<SampleSource["select"]>>();
  return {
    ...source,
    select: (matchers) => {
      const key = JSON.stringify(matchers.map(({ name, operator, value }) => name + operator + value).toSorted());
      const series = known.get(key) ?? source.select(matchers, MIDNIGHT, MIDNIGHT + DAY + MINUTE);
      if (known.size < SELECTORS_MAX) known.set(key, series);
      return series;
    },
  };
}
