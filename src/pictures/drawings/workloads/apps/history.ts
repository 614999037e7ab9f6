// The past of an app: its revisions, and its running Pods over time.
import { trace, type World } from "@workbook/engine";
import type { AppOptions } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import { allPodsOf, isOfApp, isReadyAndLasting } from "../../reading/groups.ts";
import type { Period } from "../../reading/marks.ts";
import { shareOf } from "../../reading/stream.ts";
import type { PodCount, Revision, UptimeMark } from "./model.ts";

const REVISIONS_MAX = 7;

/** `command` prints `NUMBER VERSION [DESCRIPTION]` for each revision: `2 shop:1.1`, or `3 site-0.1.0 Rollback to 1`. */
export function historyOf(world: World, command: string): readonly Revision[] {
  const revisions = outputLinesOf(world, command)
    .map((line): Revision => {
      const [number, version = ""] = line.split(" ");
      const restores = /Rollback to (?:\d+,)*(\d+)/.exec(line)?.[1];
      return {
        number: Number(number),
        version: version.replace(/.*:/, ""),
        restores: restores === undefined ? undefined : Number(restores),
      };
    })
    .filter(({ number }) => Number.isInteger(number));
  const renumbered = revisions.flatMap(({ number, restores }): readonly Revision[] =>
    restores === undefined || revisions.some((one) => one.number === restores)
      ? []
      : [{ number: restores, version: "", renumberedTo: number }],
  );
  return [...revisions, ...renumbered].toSorted((one, other) => one.number - other.number).slice(-REVISIONS_MAX);
}

interface TimedCount extends Omit<PodCount, "share"> {
  readonly at: number;
}

/** Follows the kubelets' events `Started` and `Killing` since the start of the lab. */
function countsOf({ start, world }: PictureRun, app: AppOptions): readonly TimedCount[] {
  const { name, namespace = "default" } = app;
  const ready = allPodsOf(start, app).filter(isReadyAndLasting);
  const running = new Set(ready.map(({ metadata }) => metadata.name));
  const oldSets = new Set([...running].map((pod) => replicaSetOf(pod)));
  const countAt = (at: number): TimedCount => ({
    at,
    running: running.size,
    old: [...running].filter((pod) => oldSets.has(replicaSetOf(pod))).length,
  });
  const counts = [countAt(start.simulation.now)];
  for (const { reason, object, at } of trace(world, start.simulation.trace?.line.id)) {
    if (object?.namespace !== namespace || !isOfApp(object.name, name)) continue;
    if (reason === "Killing") running.delete(object.name);
    if (reason === "Started") running.add(object.name);
    if (running.size !== counts.at(-1)?.running) counts.push(countAt(at));
  }
  return counts;
}

export function uptimeOf(run: PictureRun, app: AppOptions): UptimeMark {
  const { start, world } = run;
  const counts = countsOf(run, app);
  const outages = counts.flatMap(({ at, running }, index): Period[] =>
    running === 0 && index > 0 ? [[at, counts[index + 1]?.at ?? world.simulation.now]] : [],
  );
  const firstChange = counts[1]?.at ?? start.simulation.now;
  const last = Math.max(counts.at(-1)?.at ?? firstChange, ...outages.flat());
  const margin = Math.max(MARGIN_MILLIS_MIN, (last - firstChange) * MARGIN_SHARE);
  const whole: Period = [firstChange - margin, last + margin];
  return {
    counts: counts.map(({ at, ...count }, index) => ({ ...count, share: index === 0 ? 0 : shareOf(at, whole) })),
    outages: outages.map(([from, to]) => [shareOf(from, whole), shareOf(to, whole)]),
    downSeconds: Math.ceil(outages.reduce((sum, [from, to]) => sum + to - from, 0) / 1000),
  };
}

/** The time that is shown before the first change and after the last. */
const MARGIN_SHARE = 0.25;
const MARGIN_MILLIS_MIN = 500;

function replicaSetOf(pod: string): string {
  return pod.replace(/-[^-]+$/, "");
}
