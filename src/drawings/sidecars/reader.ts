// The containers of a Job's Pod: the files that they hand to each other, and when each one runs.
import type { Api } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { matches, tryLines } from "../sketch/commands.ts";
import { type ContainerRun, containerRunsOf } from "../sketch/container-runs.ts";
import type { Color, Diagram, Link, Note, Part, Row, Sketch, Span } from "../sketch/model.ts";
import { podsOf } from "../sketch/pods.ts";
import { goodOf, linkOf, MISSING, type Reading, say, sketchReader, toneOf } from "../sketch/reading.ts";

type Options = PictureOptions["sidecars"];
type Wanted = Options["containers"][number];

export const sidecarsReader: Reader<"sidecars", Sketch> = sketchReader(read);

const COLORS: Readonly<Record<Wanted["role"], Color>> = { init: "teal", app: "blue", sidecar: "violet" };
/** A container that outlasts its purpose by this much holds the Job up. */
const PATIENCE_MILLIS = 5000;
/** Keeps a badge from covering a short bar. */
const BADGE_DELAY_MILLIS = 250;

/** A Job that hangs is cut off here, so that its first seconds stay readable. */
const WINDOW_MILLIS_MAX = 3 * PATIENCE_MILLIS;
/** The axis is this much longer than the bars, to leave room for the last badge. */
const AXIS_STRETCH = 1.06;

/** A container that the task asks for, and what the Pod has under its name. */
interface Member {
  readonly wanted: Wanted;
  readonly spec: Api.Container | undefined;
  /** The role that the Pod gives it, which may not be the wanted one. */
  readonly runsAs: Wanted["role"] | undefined;
  readonly life: ContainerRun | undefined;
}

function read(run: PictureRun, options: Options): Reading {
  const { now } = run.world.simulation;
  const [pod] = podsOf(run.world, options.job);
  const lives = containerRunsOf(run, options.job, options).filter(({ podUid }) => podUid === pod?.metadata.uid);
  const members = options.containers.map((wanted): Member => ({
    wanted,
    ...findContainer(pod, wanted.name),
    life: lives.findLast(({ container }) => container === wanted.name),
  }));
  const job = findObject(run.world, "jobs", options.job, "default");
  const ending = job?.status?.conditions?.find(({ type }) => type === "Complete" || type === "Failed")?.type;
  const { from, to: end } = windowOf(lives, now, ending !== undefined);
  const main = members.find(({ wanted }) => wanted.role === "app")?.life;
  const jobRow: Row = {
    title: "Job",
    glyph: "pod",
    isMinor: true,
    weight: 0.8,
    bars: [
      {
        from,
        to: ending ? end : now,
        paint: ending ? toneOf(ending === "Complete") : "gray",
        text: ending ?? "Running",
      },
    ],
  };
  const rows = [...members.map((member) => rowOf(member, { from, to: end }, main)), jobRow];
  const diagram = untilChanged(run, options.containers, () => diagramOf(run, members, ending !== undefined));
  const done = members.map(({ life }) => ({ tone: toneOf(life?.exit !== undefined && ending === "Complete") }));
  return {
    diagram,
    charts: [{ unit: "time", from, to: from + AXIS_STRETCH * Math.max(end - from, PATIENCE_MILLIS), rows }],
    measures: [goodOf("containersDone", done)],
  };
}

function findContainer(pod: Api.Pod | undefined, wantedName: string): Pick<Member, "spec" | "runsAs"> {
  const init = pod?.spec.initContainers?.find(({ name }) => name === wantedName);
  if (init !== undefined) return { spec: init, runsAs: init.restartPolicy === "Always" ? "sidecar" : "init" };
  const spec = pod?.spec.containers.find(({ name }) => name === wantedName);
  return { spec, runsAs: spec && "app" };
}

/** From the first start to the last exit. The bar of a Job that ended at once is stretched, so that its text fits. */
function windowOf(lives: readonly ContainerRun[], now: number, hasEnded: boolean): Span {
  const from = Math.min(now, ...lives.map((life) => life.from));
  const earliestEnd = hasEnded ? from + PATIENCE_MILLIS : from;
  const end = Math.max(earliestEnd, ...lives.map((life) => life.exit?.at ?? now));
  return { from, to: Math.min(end, from + WINDOW_MILLIS_MAX) };
}

function rowOf(member: Member, window: Span, main: ContainerRun | undefined): Row {
  const { wanted, runsAs, life } = member;
  const row = {
    title: wanted.name,
    subtitle: runsAs && say(runsAs),
    glyph: "process",
    color: COLORS[wanted.role],
  } as const;
  if (life === undefined)
    return { ...row, bars: [{ ...window, paint: "gray", style: "hollow", text: say(runsAs ? "waiting" : "missing") }] };
  const span = { from: life.from, to: life.exit?.at ?? window.to };
  const code = runsAs === "sidecar" ? 0 : (life.exit?.code ?? 0);
  const failure = code === 0 ? [] : [{ ...span, text: say("exitCode", { code }), tone: "bad" } as const];
  const badges =
    life.exit === undefined
      ? []
      : [{ at: span.to + BADGE_DELAY_MILLIS, kind: code === 0 ? "check" : "cross" } as const];
  return {
    ...row,
    bars: [{ ...span, paint: row.color, text: say("running") }],
    badges,
    notes: [...orderNotes(member, span, main), ...failure],
  };
}

function orderNotes({ wanted, runsAs, life }: Member, span: Span, main: ContainerRun | undefined): readonly Note[] {
  if (wanted.role === "init" && runsAs !== "init") return [{ ...span, text: say("notAwaited"), tone: "bad" }];
  const from = runsAs === "init" ? span.from : (main?.exit?.at ?? Infinity);
  if (life?.exit !== undefined || span.to - from <= PATIENCE_MILLIS) return [];
  return [{ from, to: span.to, text: say(runsAs === "init" ? "blocksStart" : "blocksJob"), tone: "bad" }];
}

function stateOf(
  { world, moment }: PictureRun,
  { wanted, spec, runsAs, life }: Member,
  hasEnded: boolean,
): Partial<Part> {
  if (spec === undefined) return MISSING;
  if (wanted.role === "sidecar" && runsAs !== wanted.role && !hasEnded && moment === "failed")
    return { note: say("notSidecar"), tone: "bad" };
  if (wanted.prints === undefined) return {};
  if (matches(wanted.prints, tryLines(world, `kubectl logs ${life?.pod} -c ${wanted.name}`).stdout))
    return { note: say("hasLog"), tone: "good" };
  return hasEnded ? { note: say("printsNothing"), tone: "bad" } : {};
}

/** The containers stand in a row, with each file between its writer and the next container. */
function diagramOf(run: PictureRun, members: readonly Member[], hasEnded: boolean): Diagram {
  const links = members.flatMap((writer, index) => handOver(writer, members[index + 1]));
  const unmounted = new Set(links.filter(({ kind }) => kind === "broken").flatMap(({ from, to }) => [from, to]));
  const parts = members.flatMap((member, index): readonly Part[] => {
    const { name, role, writes } = member.wanted;
    const container: Part = {
      id: name,
      shape: "process",
      at: [2 * index, 0],
      name,
      color: COLORS[role],
      ...stateOf(run, member, hasEnded),
      ...(unmounted.has(name) && { note: say("notMounted"), tone: "bad" }),
    };
    if (writes === undefined || member === members.at(-1)) return [container];
    const file = { id: writes, shape: "file", name: writes.replace(/.*\//, ""), color: "gray" } as const;
    return [container, { ...file, at: [2 * index + 1, 0], look: member.life === undefined ? "dashed" : "solid" }];
  });
  const columns = Array.from({ length: 2 * members.length - 1 }, (_, index) => (index % 2 === 0 ? 1 : 1.1));
  return { columns, rows: 1, parts, links };
}

/** A file is passed on if both containers have a volume at its directory. */
function handOver(writer: Member, reader: Member | undefined): readonly Link[] {
  const { name, writes } = writer.wanted;
  if (writes === undefined || reader === undefined) return [];
  const mounts = ({ spec }: Member): boolean | undefined => {
    if (spec === undefined || writer.life === undefined) return undefined;
    return (spec.volumeMounts ?? []).some(({ mountPath }) => writes.startsWith(mountPath));
  };
  return [linkOf(name, writes, mounts(writer)), linkOf(writes, reader.wanted.name, mounts(reader))];
}
