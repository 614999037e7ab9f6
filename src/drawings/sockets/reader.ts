// A Pod cut open: the ports of its one network, the containers that hold them, and who connects to them.
import { type Api, type ContainerPort, containerPorts } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import type { Color, Link, Part, Sketch } from "../sketch/model.ts";
import { isReady, plannedSpec, podsOf } from "../sketch/pods.ts";
import { goodOf, type Reading, say, sketchReader, spread, toneOf } from "../sketch/reading.ts";

export const socketsReader: Reader<"sockets", Sketch> = sketchReader(read);

const COLORS: readonly Color[] = ["blue", "violet", "teal", "pink"];

/** A port of the Service, or a probe. */
interface Caller extends Omit<Part, "at"> {
  readonly port: number;
}

function read(run: PictureRun, options: PictureOptions["sockets"]): Reading {
  const { world } = run;
  const [pod] = podsOf(world, options.pod);
  const containers = (pod?.spec ?? plannedSpec(run, options.manifest))?.containers ?? [];
  const ports = pod === undefined ? [] : containerPorts(world, pod.spec.nodeName ?? "", pod.metadata.uid ?? "");
  const holderOf = (port: number): string | undefined =>
    ports.find((one) => one.port === port && !one.isRefused)?.container;
  const colorOf = (name: string | undefined): Color =>
    COLORS[containers.findIndex((one) => one.name === name)] ?? "gray";
  const service = findObject(world, "services", options.service, "default");
  const servicePorts = (service?.spec.ports ?? []).map(({ port, targetPort = port }): Caller => {
    const target = numberOf(targetPort, containers);
    const isHeld = holderOf(target) !== undefined;
    // One crashing container makes the Pod unready, so the Service sends nothing even to a port that works.
    const isWithheld = isHeld && !isReady(pod) && ports.some(({ isRefused }) => isRefused);
    const tone = pod && (isWithheld ? "wait" : toneOf(isHeld));
    return {
      id: `service ${port}`,
      shape: "service",
      name: "Service",
      note: say(isWithheld ? "portOfUnreadyPod" : "port", { port }),
      color: "gray",
      tone,
      port: target,
    };
  });
  // Which ports the containers want is for the learner to predict, and a probe's target would tell.
  const probes = (pod?.spec.containers ?? []).flatMap((one) => probeOf(one, ports, colorOf(one.name)));
  const planned = run.moment === "failed" ? (plannedSpec(run, options.manifest)?.containers ?? []) : [];
  const hasLostProbe = (name: string): boolean =>
    planned.some((one) => one.name === name && one.readinessProbe !== undefined) &&
    containers.some((one) => one.name === name && one.readinessProbe === undefined);
  const callers = [...servicePorts.slice(0, 1), ...probes, ...servicePorts.slice(1)];
  const numbers = [...new Set([...ports, ...callers].map(({ port }) => port))].toSorted((a, b) => a - b);
  const rows = Math.max(callers.length, numbers.length, containers.length, 1);
  const sockets = numbers.map((port, index): Part => {
    const holder = holderOf(port);
    const state =
      holder === undefined
        ? ({ look: pod ? "dashed" : "outline", color: "gray", note: say("nothingListens") } as const)
        : { color: colorOf(holder) };
    return {
      id: String(port),
      shape: "port",
      at: [1, spread(index, numbers.length, rows)],
      name: say("port", { port }),
      ...state,
    };
  });
  const processes = containers.map(({ name }, index): Part => {
    const at = [2, spread(index, containers.length, rows)] as const;
    return {
      id: `container ${name}`,
      shape: "process",
      at,
      name,
      color: colorOf(name),
      ...(pod ? stateOf(name, ports) : { look: "outline", note: say("whichPort") }),
      ...(hasLostProbe(name) && { note: say("noProbe"), tone: "bad" }),
    };
  });
  const links = [
    ...callers.map(({ id, port, tone }): Link => {
      const isOpen = holderOf(port) !== undefined && tone !== "wait";
      const kind = isOpen ? "arrow" : holderOf(port) === undefined && tone === "bad" ? "broken" : "absent";
      return { from: id, to: String(port), kind, tone: tone === "bad" ? tone : undefined };
    }),
    ...ports.map(({ container, port, isRefused }): Link => {
      const ends = { from: `container ${container}`, to: String(port) };
      return isRefused ? { ...ends, kind: "broken", tone: "bad" } : { ...ends, kind: "line" };
    }),
  ];
  const outside = callers.map(({ port: _port, ...caller }, index): Part => ({
    ...caller,
    at: [0, spread(index, callers.length, rows)],
  }));
  const frame = {
    shape: "pod",
    title: pod ? `Pod ${options.pod}` : say("plannedPod", { name: options.pod }),
    columns: [1, 2],
    isAbsent: pod === undefined,
  } as const;
  return {
    diagram: { columns: [1.1, 1.25, 1], rows, parts: [...processes, ...outside, ...sockets], links, frames: [frame] },
    measures: [goodOf("servers", processes)],
  };
}

function numberOf(port: number | string, containers: readonly Api.Container[]): number {
  const named = containers.flatMap((container) => container.ports ?? []).find(({ name }) => name === port);
  return named?.containerPort ?? (Number(port) || 0);
}

function probeOf(container: Api.Container, ports: readonly ContainerPort[], color: Color): readonly Caller[] {
  const { name, readinessProbe } = container;
  const target = (readinessProbe?.httpGet ?? readinessProbe?.tcpSocket)?.port;
  if (target === undefined) return [];
  const port = numberOf(target, [container]);
  const own = ports.filter((one) => one.container === name && !one.isRefused);
  const holder = ports.find((one) => one.port === port && !one.isRefused)?.container;
  const caller = { id: `probe ${name}`, shape: "probe", name: say("probeOf", { name }), color, port } as const;
  if (own.length === 0) return [caller];
  if (holder === name) return [{ ...caller, tone: "good" }];
  return [
    {
      ...caller,
      tone: "bad",
      note: holder === undefined ? say("port", { port }) : say("testsOther", { name: holder }),
    },
  ];
}

function stateOf(name: string, ports: readonly ContainerPort[]): Pick<Part, "look" | "note" | "tone"> {
  const own = ports.filter(({ container }) => container === name);
  const refused = own.find(({ isRefused }) => isRefused);
  if (refused !== undefined) return { look: "outline", note: say("portInUse", { port: refused.port }), tone: "bad" };
  return own.length > 0
    ? { note: say("listens"), tone: "good" }
    : { look: "outline", note: say("starting"), tone: "wait" };
}
