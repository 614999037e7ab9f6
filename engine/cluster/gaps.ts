// Commands and containers write their gaps to the trace. The cluster's components state theirs in Events and conditions.
import { gapIn, NOT_SIMULATED, type NotSimulated } from "../kernel/not-simulated.ts";
import type { ObjectReference } from "../kernel/note.ts";
import type { TraceLine } from "../kernel/trace.ts";
import { objectAt } from "./objects.ts";
import { trace } from "./trace.ts";
import type { World } from "./world.ts";

/** What was asked for between two states of a world, or since its boot, and is not simulated. Nothing is listed twice. */
export function notSimulatedSince(before: World | undefined, after: World): readonly NotSimulated[] {
  const lines = trace(after, before?.simulation.trace?.line.id);
  const recorded = lines.filter(({ reason }) => reason === NOT_SIMULATED).map(recordedGap);
  const gaps = [...new Map(recorded.map((gap) => [`${gap.command}\n${gap.what}`, gap])).values()];
  for (const line of lines) {
    for (const gap of statedGaps(line, after)) if (!gaps.some(({ what }) => what === gap.what)) gaps.push(gap);
  }
  return gaps;
}

function recordedGap({ facts: { command, what, instead } = {} }: TraceLine): NotSimulated {
  const gap = { command: String(command), what: String(what) };
  return instead === undefined ? gap : { ...gap, instead: String(instead) };
}

interface Reporting {
  readonly involvedObject?: ObjectReference;
  readonly message?: unknown;
  readonly status?: { readonly message?: unknown; readonly conditions?: unknown };
}

function statedGaps({ reason, actor, object, facts = {} }: TraceLine, world: World): readonly NotSimulated[] {
  if (reason === NOT_SIMULATED) return [];
  const { resource, user, message } = facts;
  if (object === undefined || resource === undefined) return gapsIn([message], object ?? actor);
  if (user !== "" && !String(user).startsWith("system:")) return [];
  const stored = (objectAt(world, { ...object, plural: String(resource) }) ?? {}) as Reporting;
  if (object.kind === "Event") return gapsIn([stored.message], stored.involvedObject ?? object);
  const conditions: readonly (Reporting | null)[] = Array.isArray(stored.status?.conditions)
    ? stored.status.conditions
    : [];
  return gapsIn([stored.status?.message, ...conditions.map((one) => one?.message)], object);
}

/** These Events quote the runtime or a container, which record their own gaps. */
const QUOTATION = /^(?:Failed to pull image|\w+ probe )/;

function gapsIn(messages: readonly unknown[], source: ObjectReference | string): readonly NotSimulated[] {
  return messages.flatMap((text) => {
    if (typeof text !== "string" || !text.includes("not simulated: ") || QUOTATION.test(text)) return [];
    return gapIn(text, typeof source === "string" ? source : `${source.kind} ${source.name}`) ?? [];
  });
}
