// How long each service takes to respond, and how much of that it spends waiting for those that it calls.
import type { World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../../contract.ts";
import { findObject } from "../../reading/lookup.ts";
import { amountOf } from "../../reading/measures.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { tryLines, whileSame } from "../../sketch/commands.ts";
import type { Sketch } from "../../sketch/model.ts";
import { sketchReader } from "../../sketch/reading.ts";
import { type Latency, layOut, type Tier, type TierSize } from "./layout.ts";

type Options = PictureOptions["latency"];
type Service = Options["services"][number];
type Times = ReadonlyMap<string, number | undefined>;

export const latencyReader: Reader<"latency", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => {
    const latency = read(run, options);
    const measures = latency.pageMillis === undefined ? [] : [amountOf("pageMillis", latency.pageMillis)];
    return { charts: [layOut(latency)], measures };
  }),
);

function read({ world, start }: PictureRun, { services, withinMillis }: Options): Latency {
  const times = timesOf(world, services);
  const atStart = whileSame(start, services, () => timesOf(start, services));
  const [slowest] = services.toSorted((a, b) => ownTime(b, atStart) - ownTime(a, atStart));
  const tiers = services.map((service): Tier => ({
    name: service.name,
    calls: service.calls,
    calledAt: calledAt(service, services, times),
    millis: times.get(service.name),
    ownMillis: ownTime(service, times),
    wasSlowest: service === slowest,
    isChanged: settingsOf(world, service) !== settingsOf(start, service),
    size: sizeOf(world, service),
    sizeAtStart: sizeOf(start, service),
  }));
  const longestAtStart = Math.max(...services.map(({ name }) => atStart.get(name) ?? 0));
  return { pageMillis: tiers[0]?.millis, withinMillis, longestAtStart, tiers };
}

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

function timesOf(world: World, services: readonly Service[]): Times {
  return new Map(services.map((service) => [service.name, measure(world, service)]));
}

function totalTime(names: readonly string[], times: Times): number {
  return names.reduce((sum, name) => sum + (times.get(name) ?? 0), 0);
}

function ownTime({ name, calls = [] }: Service, times: Times): number {
  return Math.max(0, (times.get(name) ?? 0) - totalTime(calls, times));
}

/** A service makes its calls one after another, as soon as it is called itself. */
function calledAt({ name }: Service, services: readonly Service[], times: Times): number {
  const caller = services.find(({ calls }) => calls?.includes(name));
  if (caller?.calls === undefined) return 0;
  return calledAt(caller, services, times) + totalTime(caller.calls.slice(0, caller.calls.indexOf(name)), times);
}

function settingsOf(world: World, { name }: Service): string {
  const spec = findObject(world, "deployments", name, "default")?.spec;
  return JSON.stringify([spec?.replicas, spec?.template.spec?.containers]);
}

function sizeOf(world: World, { name }: Service): TierSize {
  const spec = findObject(world, "deployments", name, "default")?.spec;
  return { cpu: spec?.template.spec?.containers[0]?.resources?.limits?.["cpu"] ?? "∞", replicas: spec?.replicas ?? 0 };
}
