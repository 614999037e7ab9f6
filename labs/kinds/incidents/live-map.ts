// The live state of the parts that the learner has looked at, and of no others, so the map gives nothing away. It goes by
// the requests and the output of commands, so aliases and scripts count too, and a rewind forgets what came later.
import { containerLogs, objectsIn, outcomeOf, requestsSince, trafficOf, type World } from "@workbook/engine";
import type { Application } from "./application.ts";
import { type Diagram, diagramOf } from "./postmortem/diagram.ts";
import { failingCallsIn } from "./postmortem/failing-calls.ts";
import { locatorOf } from "./postmortem/locate.ts";
import { podStatesOf } from "./postmortem/observe.ts";
import { SLOW_MILLIS } from "./request-spans.ts";

/** What the diagram in an incident's ticket shows of the running cluster. The keys are the diagram's parts. */
export interface LiveMap {
  /** The Pods of each tier that the learner has looked at, oldest first. */
  readonly pods: Readonly<Record<string, readonly ("ready" | "unready" | "pending" | "failing")[]>>;
  /** The wire to each part whose caller's log the learner has read, if that log says how the latest call went. */
  readonly wires: Readonly<Record<string, "passed" | "slow" | "broken">>;
}

type Tier = Diagram["tiers"][number];

interface Look {
  readonly tier: Tier["tier"];
  readonly isAtLog: boolean;
}

/** Enough for the lines of the latest request. */
const RECENT_LINES = 30;

export function liveMapOf(application: Application, start: World, world: World): LiveMap {
  const diagram = diagramOf(application);
  const commands = Array.from({ length: world.visitors - start.visitors }, (_, index) => start.visitors + index + 1);
  const looks = commands.flatMap((command) => looksOf(diagram, world, command));
  const seen = diagram.tiers.filter(({ tier }) => looks.some((look) => look.tier === tier));
  const read = seen.filter(({ tier }) => looks.some((look) => look.tier === tier && look.isAtLog));
  // An API server that cannot start knows no objects, although the Pods run on.
  const known = objectsIn(world, { plural: "namespaces" }).length > 0 ? seen : [];
  return {
    pods: Object.fromEntries(known.map((tier) => [tier.tier, podStatesOf(world, tier)])),
    wires: read.length === 0 ? {} : wiresFrom(read, diagram, world),
  };
}

/** The page asks with every frame. The key is the output of a command that has ended. */
const looksByOutput = new WeakMap<object, readonly Look[]>();

function looksOf({ tiers }: Diagram, world: World, command: number): readonly Look[] {
  const { printed, terminal, exitCode } = outcomeOf(world, command);
  if (printed.length === 0) return [];
  const known = exitCode === undefined ? undefined : looksByOutput.get(printed);
  if (known !== undefined) return known;
  const paths = requestsSince({ ...world, visitors: command - 1 }, { ...world, visitors: command })
    .filter(({ verb, code }) => verb === "GET" && code === 200)
    .map(({ path }) => path);
  const looks = tiers.flatMap((tier) => lookAt(tier, paths, terminal));
  if (exitCode !== undefined) looksByOutput.set(printed, looks);
  return looks;
}

/** A tier counts as seen if its workload or one of its Pods was listed and printed, or if a Pod's log was read. */
function lookAt({ tier, kind, namespace, name }: Tier, paths: readonly string[], output: string): readonly Look[] {
  const pod = `${name}-(?:\\d+|[a-z0-9]{6,10}-[a-z0-9]{5})`;
  const scope = `/v1(?:/namespaces/${namespace})?`;
  const wasRead = (pattern: string): boolean => paths.some((path) => new RegExp(`${scope}/${pattern}$`).test(path));
  const wasPrinted = (pattern: string): boolean => new RegExp(`(?<![\\w-])${pattern}(?![\\w-])`).test(output);
  const hasState = /\b\d+\/\d+\b|\b(?:status|schedule|replicas)\b/i.test(output);
  const isAtLog = wasRead(`pods/${pod}/log`);
  const isListed =
    (wasRead(`pods(?:/${pod})?`) && wasPrinted(pod)) ||
    (wasRead(`${kind.toLowerCase()}s(?:/${name})?`) && wasPrinted(name));
  return isAtLog || (isListed && hasState) ? [{ tier, isAtLog }] : [];
}

function wiresFrom(callers: readonly Tier[], diagram: Diagram, world: World): LiveMap["wires"] {
  const logs = containerLogs(world)
    .filter((log) =>
      callers.some(({ namespace, name }) => log.namespace === namespace && log.pod.startsWith(`${name}-`)),
    )
    .map((log) => Object.assign({}, log, { lines: log.lines.slice(-RECENT_LINES) }));
  const { customers } = world.topology;
  if (customers === undefined)
    return Object.fromEntries(failingCallsIn(diagram, logs).map(({ part }) => [part, "broken"]));
  const request = trafficOf(world, customers.name)?.latest?.at(-1);
  if (request === undefined) return {};
  const calls = diagram.places.filter(({ from }) => callers.some(({ tier }) => tier === from));
  if (request.isServed && request.millis < SLOW_MILLIS)
    return Object.fromEntries(calls.map(({ part }) => [part, "passed"]));
  const { failureOf, delayOf } = locatorOf(diagram, logs, () => false);
  const found = request.isServed ? delayOf(request) : failureOf(request);
  const isLogged = found?.logged !== undefined && calls.some(({ part }) => part === found.part);
  return isLogged ? { [found.part]: request.isServed ? "slow" : "broken" } : {};
}
