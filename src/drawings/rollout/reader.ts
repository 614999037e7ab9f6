// The first replacement of a rollout: when an old and a new Pod get requests, and when they can serve them.
import { advance, type Api, isProxiedTo, pooledUntil, trace, type TraceLine } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { type ContainerRun, containerRunsOf, lastSeen } from "../sketch/container-runs.ts";
import type { Bar, Diagram, Row, Sample, Sketch, Span } from "../sketch/model.ts";
import { isOfApp, lookOf, podsOf } from "../sketch/pods.ts";
import { type Reading, say, secondsIn, sketchReader } from "../sketch/reading.ts";
import { requestsOf } from "../sketch/requests.ts";

type Options = PictureOptions["rollout"];

export const rolloutReader: Reader<"rollout", Sketch> = sketchReader(read);

const WINDOW_MILLIS = { lead: 1000, tail: 4000, min: 5000 };

/** A surplus that lasts less than this would be only a line. */
const BLIP_MILLIS = 100;

function read(run: PictureRun, options: Options): Reading {
  const { world, start } = run;
  const { now } = world.simulation;
  const lines = trace(world, start.simulation.trace?.line.id);
  const began =
    lines.findLast(
      ({ reason, object, facts }) =>
        reason === "ObjectUpdated" && object?.kind === "Deployment" && facts?.["verb"] === "patch",
    )?.at ?? Infinity;
  const lives = containerRunsOf(run, options.app, options);
  const stopped = lives.filter(({ from, kill }) => from < began && kill !== undefined && kill.at >= began);
  const [old] = stopped.toSorted((a, b) => (a.kill?.at ?? 0) - (b.kill?.at ?? 0));
  const fresh = lives.find(({ from }) => from >= began);
  if (old === undefined) return { diagram: diagramOf(run, options), measures: [] };
  const ends = Math.max(old.exit?.at ?? now, fresh?.from ?? 0) + WINDOW_MILLIS.tail;
  const window = {
    from: began - WINDOW_MILLIS.lead,
    to: Math.max(run.moment === "live" ? ends : Math.min(ends, now), began + WINDOW_MILLIS.min),
  };
  const seen = { from: window.from, to: Math.min(now, window.to) };
  const requests = requestsOf(world, seen);
  const routes = routesOf(run, lines, seen);
  const ipOf = ({ pod }: ContainerRun): string =>
    String(lines.find(({ reason, object }) => reason === "CniCalled" && object?.name === pod)?.facts?.["ip"]);
  const oldIp = ipOf(old);
  const oldRoute = routes(oldIp);
  const keptUntil = Math.min(seen.to, Math.max(...[...run.worlds, world].map((one) => pooledUntil(one, oldIp))));
  const rows = [
    withKeptConnections(oldRow(run, old, oldRoute, seen), oldRoute, keptUntil),
    ...(fresh === undefined ? [] : [newRow(run, fresh, routes(ipOf(fresh)), seen)]),
    ...(requests === undefined ? [] : [requestRow(requests, seen)]),
    endpointsRow(lines, seen, options),
  ];
  return {
    charts: [
      { unit: "time", ...window, origin: began, rows, marks: [{ at: old.kill?.at ?? began, text: say("oldDeleted") }] },
    ],
    measures: requests === undefined ? [] : [{ kind: "lost", count: requests.failed, total: requests.sent }],
  };
}

function diagramOf({ world }: PictureRun, { app, service, endpoints }: Options): Diagram {
  const pods = podsOf(world, app).slice(0, 2 * endpoints);
  const rows = Math.max(endpoints, pods.length);
  const middle = (rows - 1) / 2;
  const seats = Array.from({ length: rows }, (_, index) => pods[index]);
  return {
    columns: [1, 1, 1.1],
    rows,
    parts: [
      { id: "clients", shape: "laptop", at: [0, middle], name: say("requests"), color: "gray" },
      { id: "service", shape: "service", at: [1, middle], name: `Service ${service}`, color: "teal" },
      ...seats.map(
        (pod, index) =>
          ({
            id: String(index),
            shape: "pod",
            at: [2, index],
            name: app,
            look: lookOf(pod),
            note: pod ? undefined : say("notApplied"),
          }) as const,
      ),
    ],
    links: [
      { from: "clients", to: "service", color: "blue" },
      ...seats.map(
        (pod, index) =>
          ({
            from: "service",
            to: String(index),
            color: "blue",
            kind: lookOf(pod) === "solid" ? "arrow" : "absent",
          }) as const,
      ),
    ],
  };
}

const routedAfter = new WeakMap<TraceLine, ReadonlySet<string>>();

/** For an address, when the rules of any kube-proxy led to it. They change only with a line in the trace. */
function routesOf(
  { worlds, start }: PictureRun,
  lines: readonly TraceLine[],
  window: Span,
): (ip: string) => Span | undefined {
  const ips = lines.flatMap(({ reason, facts }) => (reason === "CniCalled" ? [String(facts?.["ip"])] : []));
  const all = lines.filter(({ reason, at }) => reason === "ProxyRulesSynced" && at <= window.to);
  const syncs = all.slice(
    Math.max(
      0,
      all.findLastIndex(({ at }) => at <= window.from),
    ),
  );
  let world = start;
  for (const line of syncs.filter((one) => !routedAfter.has(one))) {
    const until = Math.max(line.at + 1, window.from);
    const mark = worlds.findLast(({ simulation }) => simulation.now <= until) ?? start;
    const synced = advance(mark.simulation.now >= world.simulation.now ? mark : world, { until });
    routedAfter.set(line, new Set(ips.filter((ip) => isProxiedTo(synced, ip))));
    world = synced;
  }
  return (ip) => {
    const hasRoute = (line: TraceLine): boolean => routedAfter.get(line)?.has(ip) === true;
    const from = syncs.find(hasRoute)?.at;
    return from === undefined ? undefined : { from, to: syncs[syncs.findLastIndex(hasRoute) + 1]?.at ?? window.to };
  };
}

function routeBars(route: Span | undefined): readonly Bar[] {
  return route === undefined ? [] : [{ ...route, paint: "blue", lane: [0, 2], text: say("getsRequests") }];
}

function containerOf(run: PictureRun, life: ContainerRun): Api.Container | undefined {
  const pods = listObjects(run.world, "pods");
  return (lastSeen(run, life)?.pod ?? pods.find(({ metadata }) => isOfApp(metadata.name, life.pod)))?.spec
    .containers[0];
}

function oldRow(run: PictureRun, life: ContainerRun, route: Span | undefined, window: Span): Row {
  const exit = life.exit?.at ?? window.to;
  const hook = containerOf(run, life)?.lifecycle?.preStop;
  const gap = { from: exit, to: route?.to ?? exit };
  return {
    title: say("oldPod"),
    subtitle: hook === undefined ? say("noPreStop") : "preStop",
    glyph: "pod",
    color: "gray",
    weight: 1.7,
    bars: [...routeBars(route), { from: window.from, to: exit, paint: "teal", lane: [1, 2], text: say("listens") }],
    notes:
      gap.to > gap.from
        ? [{ ...gap, text: say("routedAfterExit", { seconds: secondsIn(gap.to - gap.from) }), tone: "bad" }]
        : [],
  };
}

/** Adds the time in which no rule leads to the Pod, but open connections do. */
function withKeptConnections(row: Row, route: Span | undefined, until: number): Row {
  const kept = { from: route?.to ?? until, to: until };
  if (kept.to - kept.from <= BLIP_MILLIS) return row;
  // Such a Pod may have stopped listening long before its exit.
  const bars = (row.bars ?? []).map((bar) => (bar.paint === "teal" ? { ...bar, text: say("running") } : bar));
  return { ...row, bars: [...bars, { ...kept, paint: "wait", lane: [0, 2], text: say("stillConnected") }] };
}

function newRow(run: PictureRun, life: ContainerRun, route: Span | undefined, window: Span): Row {
  const listens = Math.min(window.to, life.from + (lastSeen(run, life)?.container?.startMillis ?? 0));
  const gap = { from: route?.from ?? listens, to: listens };
  const { readinessProbe, startupProbe } = containerOf(run, life) ?? {};
  return {
    title: say("newPod"),
    subtitle: say((readinessProbe ?? startupProbe) === undefined ? "noProbe" : "withProbe"),
    glyph: "pod",
    weight: 1.7,
    bars: [
      ...routeBars(route),
      { from: life.from, to: listens, paint: "wait", lane: [1, 2], text: say("starting") },
      { from: listens, to: window.to, paint: "teal", lane: [1, 2], text: say("listens") },
    ],
    notes:
      gap.to > gap.from
        ? [{ ...gap, text: say("routedBeforeStart", { seconds: secondsIn(gap.to - gap.from) }), tone: "bad" }]
        : [],
  };
}

function requestRow({ row, losses, failed }: NonNullable<ReturnType<typeof requestsOf>>, window: Span): Row {
  const bars = row.bars?.map((bar): Bar => (bar.style === "crosses" ? { ...bar, paint: "bad" } : bar)) ?? [];
  const span = { from: losses[0]?.from ?? window.from, to: Math.min(window.to, losses.at(-1)?.to ?? window.to) };
  const note =
    failed === 0
      ? ({ text: say("noneLost"), tone: "good" } as const)
      : ({ text: say("lostCount", { count: failed }), tone: "bad" } as const);
  return { ...row, bars, isMinor: true, notes: [{ ...span, ...note }] };
}

function endpointsRow(lines: readonly TraceLine[], window: Span, { service, endpoints }: Options): Row {
  const all = lines.flatMap(({ reason, at, facts }): readonly Sample[] =>
    reason === "EndpointsWritten" && facts?.["service"] === service && at <= window.to
      ? [[at, Number(facts["ready"])]]
      : [],
  );
  const within = all
    .slice(
      Math.max(
        0,
        all.findLastIndex(([at]) => at <= window.from),
      ),
    )
    .filter(([at, ready], index, kept) => ready <= endpoints || (kept[index + 1]?.[0] ?? Infinity) - at > BLIP_MILLIS);
  const samples = [...within, [window.to, within.at(-1)?.[1] ?? 0] as const];
  const short = samples.find(([, ready]) => ready < endpoints);
  const to =
    samples.find(([at, ready]) => short !== undefined && at > short[0] && ready >= endpoints)?.[0] ?? window.to;
  return {
    title: say("endpoints"),
    subtitle: say("atLeast", { count: endpoints }),
    glyph: "service",
    color: "teal",
    weight: 1.5,
    isMinor: true,
    plot: {
      max: Math.max(endpoints + 1, ...samples.map(([, ready]) => ready)),
      lines: [{ samples, style: "pods", color: "blue" }],
      limits: [{ value: endpoints, text: "" }],
    },
    notes:
      short === undefined ? [] : [{ from: short[0], to, text: say("onlyReady", { count: short[1] }), tone: "bad" }],
  };
}
