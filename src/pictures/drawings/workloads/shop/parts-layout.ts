// The shop's parts as a diagram, from its Service on the left to the programs behind its stores.
import { podStatusCell } from "@workbook/engine";
import type { Diagram, Part, Unplaced } from "../../sketch/model.ts";
import { isReady, isStarting, lookOf } from "../../sketch/pods.ts";
import { linkOf, MISSING, say } from "../../sketch/reading.ts";
import type { PartName, Shop, ShopPart } from "./parts.ts";

const ROW = { upper: 0, middle: 0.5, lower: 1 };
const SERVICE_CELL = { column: 0, row: ROW.middle };
/** Each part's cell, and the link that it adds. */
const PLAN = {
  web: { column: 1, row: ROW.middle, from: "service", to: "web" },
  api: { column: 2, row: ROW.middle, from: "web", to: "api" },
  database: { column: 3, row: ROW.upper, from: "api", to: "database" },
  report: { column: 4, row: ROW.upper, from: "report", to: "database" },
  queue: { column: 3, row: ROW.lower, from: "api", to: "queue" },
  worker: { column: 4, row: ROW.lower, from: "worker", to: "queue" },
} satisfies Record<PartName, object>;

export function shopDiagram(shop: Shop): Diagram {
  const cells = shop.parts.map(({ name }) => PLAN[name]);
  const hasTwoRows = cells.some(({ row }) => row === ROW.lower);
  const columns = Array.from({ length: 1 + Math.max(...cells.map(({ column }) => column)) }, () => 1);
  const at = ({ column, row }: typeof SERVICE_CELL): Part["at"] => [column, hasTwoRows ? row : ROW.upper];
  const service = { ...servicePart(shop), at: at(SERVICE_CELL) };
  const parts = shop.parts.map((one): Part => {
    const part = { ...partOf(one, shop), at: at(PLAN[one.name]) };
    const isExplained = part.tone !== undefined || service.tone !== undefined;
    return one.isReached === false && !isExplained ? { ...part, note: say("notReached"), tone: "bad" } : part;
  });
  const isMissing = (id: string): boolean =>
    id === service.id ? shop.service === undefined : shop.parts.some((one) => one.name === id && one.isMissing);
  const links = shop.parts.flatMap(({ name, isReached }) => {
    const { from, to } = PLAN[name];
    if (![from, to].every((id) => id === service.id || parts.some((part) => part.id === id))) return [];
    return linkOf(from, to, isMissing(from) || isMissing(to) ? undefined : isReached, { color: "blue" });
  });
  return { columns, rows: hasTwoRows ? 2 : 1, parts: [service, ...parts], links };
}

/** Until the learner's files are applied, a missing part is no fault. */
export function plannedDiagram(shop: Shop): Diagram {
  const diagram = shopDiagram(shop);
  const noteOn = ({ id }: Part): Part["note"] => (id === "service" ? say("notApplied") : undefined);
  return { ...diagram, parts: diagram.parts.map((part) => ({ ...part, tone: undefined, note: noteOn(part) })) };
}

function servicePart({ service, mustBePublic }: Shop): Unplaced {
  const part = { id: "service", shape: "globe", name: "Service web", color: "gray" } as const;
  if (service === undefined) return { ...part, ...MISSING };
  if (service.address !== undefined || !mustBePublic) return { ...part, note: service.address };
  return { ...part, look: "outline", note: say("noAddress"), tone: "bad" };
}

function partOf({ name, pods, isMissing }: ShopPart, { isLive, reportSchedule }: Shop): Unplaced {
  if (name === "database") return { id: name, shape: "disk", name: "PostgreSQL", color: "violet" };
  if (name === "queue") return { id: name, shape: "memory", name: "Redis", color: "violet" };
  if (name === "report")
    return { id: name, shape: "loop", name, color: "teal", note: reportSchedule, ...(isMissing && MISSING) };
  if (isMissing) return { id: name, shape: "pod", name, ...MISSING };
  const part = { id: name, shape: "pods", name, color: "teal", looks: pods.map(lookOf) } as const;
  const unready = pods.find((pod) => !isReady(pod));
  if (unready === undefined) return { ...part, note: say("podCount", { count: pods.length }) };
  const status = podStatusCell(unready);
  const tone = isLive && isStarting(unready) ? "wait" : "bad";
  return { ...part, note: status === "Running" ? say("notReady") : status, tone };
}
