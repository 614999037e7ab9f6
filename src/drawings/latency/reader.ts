// How long each service takes to respond, and how much of that it spends waiting for those that it calls.
import type { Api, World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Phrase } from "../../text/sketch.ts";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines, whileSame } from "../sketch/commands.ts";
import type { Color, Note, Row, Sketch } from "../sketch/model.ts";
import { type Reading, say, sketchReader, toneOf } from "../sketch/reading.ts";

type Options = PictureOptions["latency"];
type Service = Options["services"][number];

export const latencyReader: Reader<"latency", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => read(run, options)),
);

const COLORS: readonly Color[] = ["blue", "teal", "violet", "pink", "orange"];

const DELAYS_SECONDS = [0, 2, 4];

/** Takes the fastest of three requests, because one may wait behind a customer's. Undefined without a response. */
function measure(world: World, { name, path = "/" }: Service): number | undefined {
  const service = findObject(world, "services", name, "default");
  const request = `curl -fs -m 5 -o /dev/null -w '%{time_total} %{http_code}' http://${service?.spec.clusterIP}${path}`;
  const times = DELAYS_SECONDS.flatMap((delay) => {
    const { stdout } = tryLines(world, `sleep ${delay}`, `ssh ${world.topology.nodes[0]?.name} "${request}"`);
    const [seconds, code] = stdout.split(" ");
    return code === "200" ? [Math.round(Number(seconds) * 1000)] : [];
  });
  return times.length === 0 ? undefined : Math.min(...times);
}

function timesOf(world: World, services: readonly Service[]): ReadonlyMap<string, number | undefined> {
  return new Map(services.map((service) => [service.name, measure(world, service)]));
}

function ownTime({ name, calls = [] }: Service, times: ReadonlyMap<string, number | undefined>): number {
  return Math.max(
    0,
    calls.reduce((rest, callee) => rest - (times.get(callee) ?? 0), times.get(name) ?? 0),
  );
}

function specOf(world: World, name: string): Api.Deployment["spec"] | undefined {
  return findObject(world, "deployments", name, "default")?.spec;
}

function settingsOf(spec: Api.Deployment["spec"] | undefined): string {
  return JSON.stringify([spec?.replicas, spec?.template.spec?.containers]);
}

function cpuOf(spec: Api.Deployment["spec"] | undefined): string {
  return spec?.template.spec?.containers[0]?.resources?.limits?.["cpu"] ?? "∞";
}

/** Its CPU limit, or what the learner has changed. */
function sizeOf(spec: Api.Deployment["spec"] | undefined, untouched: Api.Deployment["spec"] | undefined): Phrase {
  const [from, to] = [untouched?.replicas ?? 0, spec?.replicas ?? 0];
  if (cpuOf(spec) !== cpuOf(untouched)) return `${cpuOf(untouched)} → ${cpuOf(spec)}`;
  return from === to ? say("cpuLimit", { cpu: cpuOf(spec) }) : say("scaledTo", { from, to });
}

function read({ world, start }: PictureRun, { services, withinMillis }: Options): Reading {
  const times = timesOf(world, services);
  const atStart = whileSame(start, services, () => timesOf(start, services));
  const [slowest] = services.toSorted((a, b) => ownTime(b, atStart) - ownTime(a, atStart));
  const offsetOf = (name: string): number => {
    const caller = services.find(({ calls }) => calls?.includes(name));
    const earlier = caller?.calls?.slice(0, caller.calls.indexOf(name)) ?? [];
    return caller === undefined
      ? 0
      : earlier.reduce((sum, other) => sum + (times.get(other) ?? 0), offsetOf(caller.name));
  };
  const total = times.get(services[0]?.name ?? "");
  const isFast = total !== undefined && total < withinMillis;
  const bars = [
    {
      from: 0,
      to: total ?? withinMillis,
      paint: toneOf(isFast),
      text: total === undefined ? say("noResponse") : say("millis", { millis: total }),
    },
  ];
  const page: Row = { title: say("page"), glyph: "laptop", color: "gray", bars };
  const rows = services.map((service, index): Row => {
    const { name } = service;
    const [from, time, own] = [offsetOf(name), times.get(name), ownTime(service, times)];
    const span = { from, to: from + (time ?? withinMillis) };
    const [spec, untouched] = [specOf(world, name), specOf(start, name)];

    const notes: Note[] = [];
    if (time === undefined) notes.push({ ...span, text: say("noResponse"), tone: "bad" });
    if (service === slowest && !isFast) notes.push({ ...span, text: say("takesMost"), tone: "bad" });
    if (service !== slowest && settingsOf(spec) !== settingsOf(untouched))
      notes.push({ ...span, text: say("changedNeedlessly"), tone: "bad" });
    const color = COLORS[index % COLORS.length] ?? "blue";
    const waiting =
      service.calls === undefined
        ? []
        : [
            {
              from,
              to: span.to - own,
              paint: color,
              style: "hollow",
              text: say("waitsFor", { names: service.calls.join(", ") }),
            } as const,
          ];
    const parts = [
      ...waiting,
      { from: span.to - own, to: span.to, paint: color, text: say("millis", { millis: own }) },
    ];

    const row = { title: name, subtitle: sizeOf(spec, untouched), glyph: "pod", color } as const;
    return { ...row, isMinor: service !== slowest, bars: time === undefined ? [] : parts, notes };
  });
  const to = 1.05 * Math.max(withinMillis, total ?? 0, ...[...atStart.values()].map((time) => time ?? 0));
  const marks = [{ at: withinMillis, text: say("limitSeconds", { limit: withinMillis / 1000 }), isLimit: true }];
  return {
    charts: [{ unit: "time", from: 0, to, rows: [page, ...rows], marks }],
    measures: total === undefined ? [] : [amountOf("pageMillis", total)],
  };
}
