// An autoscaler's loop: the metric that it reads, its settings, and the Pods that it asks for.
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import type { Link, Part, Sketch, Unplaced } from "../sketch/model.ts";
import { podsOf } from "../sketch/pods.ts";
import { continued, goodOf, linkOf, type Reading, sketchReader } from "../sketch/reading.ts";
import { historyOf } from "./history.ts";
import {
  cpuGauge,
  hpaPart,
  manifestPart,
  memoryPart,
  podsPart,
  queueGauge,
  requestPart,
  stormPart,
  vpaPart,
} from "./parts.ts";

type Options = PictureOptions["autoscaler"];

export const autoscalerReader: Reader<"autoscaler", Sketch> = sketchReader(read);

/** Long enough for an HPA to react several times. */
const WATCHED = { millis: 90_000, steps: 6 };

function read(given: PictureRun, options: Options): Reading {
  const run =
    options.vpa === true && given.moment === "failed" ? continued(given, WATCHED.millis, WATCHED.steps) : given;
  const history = options.queue !== undefined || options.vpa === true ? historyOf(run, options) : undefined;
  const { loop, extras, links } = untilChanged(run, options, () => loopOf(run, options));
  const parts = [
    ...loop.map((part, column): Part => {
      const isBetween = part.id === "pods" && options.manifest !== undefined && options.storm === undefined;
      const isCause = run.moment === "failed" && part.id === history?.cause && loop[0]?.tone !== "bad";
      return { ...part, at: [column, isBetween ? 0.5 : 0], ...(isCause && { tone: "bad" }) };
    }),
    ...extras.flatMap((part, column): readonly Part[] => (part === undefined ? [] : [{ ...part, at: [column, 1] }])),
  ];
  const rows = parts.length > loop.length ? 2 : 1;
  const judged = parts.filter(({ tone }) => tone !== undefined);
  return {
    diagram: {
      columns: loop.map(() => 1),
      rows,
      parts,
      links,
      culprit: [...judged.filter(({ id }) => id === "request"), ...judged].find(
        ({ tone, id }) => tone === "bad" && id !== "pods",
      )?.id,
    },
    charts: history && [history.chart],
    measures: [
      ...(history?.measures ?? []),
      amountOf("replicas", podsOf(run.world, options.app).length),
      goodOf("requirements", judged),
    ],
  };
}

interface Loop {
  readonly loop: readonly Unplaced[];
  /** The second row, by column. */
  readonly extras: readonly (Unplaced | undefined)[];
  readonly links: readonly Link[];
}

function loopOf(run: PictureRun, options: Options): Loop {
  const { world } = run;
  const hpas = listObjects(world, "horizontalpodautoscalers", "default");
  const hpa = hpas.find(({ spec }) => spec.scaleTargetRef.name === options.app);
  const pods = podsOf(world, options.app);
  const metric = options.queue ? queueGauge(world, hpa, options.queue) : cpuGauge(run, pods, hpa, options);
  const vpa = options.vpa === true ? [vpaPart(run, options.app)] : [];
  const file = options.manifest === undefined ? undefined : manifestPart(run, options.manifest);
  const storm = options.storm === undefined ? undefined : stormPart(run, hpa, pods, options);
  const scales = hpa && true;
  return {
    loop: [...vpa.map(({ part }) => part), metric, hpaPart(run, hpa, options), podsPart(run, pods, options)],
    extras: [
      options.hasMemoryLimit === true ? memoryPart(pods[0]) : requestPart(run, pods[0], options.request),
      file,
      storm,
    ],
    links: [
      ...vpa.map(({ setsCpu }) => linkOf("vpa", "metric", setsCpu || undefined)),
      linkOf("metric", "hpa", hpa && metric.tone !== "bad"),
      linkOf("hpa", "pods", scales),
      linkOf("hpa", "storm", scales),
      linkOf("request", "metric", metric.level && true),
      linkOf(
        "file",
        storm ? "storm" : "pods",
        file?.tone === "bad" || undefined,
        file?.tone === "bad" ? { tone: "bad" } : {},
      ),
    ],
  };
}
