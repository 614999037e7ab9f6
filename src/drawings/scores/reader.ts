// The scheduler's decision about one Pod: the filter that refused each node, or the node's scores.
import { type Api, viewFacts } from "@workbook/engine";
import type { Picture } from "../../session/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { amountOf, requestOf, sum } from "../reading/objects.ts";
import { textOption } from "../reading/options.ts";

export interface ScoredNode {
  readonly name: string;
  readonly cpus: number;
  readonly requested: number;
  readonly isTainted: boolean;
  readonly refusedBy: string | undefined;
  /** A node is not scored if it is the only one that passes the filters. */
  readonly total: number | undefined;
  /** The points of the plugins that tell the nodes apart. */
  readonly points: readonly { readonly plugin: string; readonly weighted: number }[];
}

export interface ScoresPicture {
  readonly pod: string;
  readonly request: number;
  readonly nodes: readonly ScoredNode[];
  readonly chosen: string | undefined;
}

export const scoresReader: Reader<"scores", ScoresPicture> = { read: scoresOf };

function scoresOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<ScoresPicture> {
  const [decision] = viewFacts.scheduler(world, textOption(picture, "pod")).decisions;
  if (decision === undefined)
    throw new Error(`the scheduler has not looked at the Pod "${textOption(picture, "pod")}"`);
  const { pod, refused, scored, chosen } = decision;
  const pods = listObjects(world, "pods");
  const others = pods.filter(({ metadata }) => metadata.name !== pod);
  const allScores = scored.flatMap(({ scores }) => scores);
  const nodes = listObjects(world, "nodes").map((object): ScoredNode => {
    const { name = "" } = object.metadata;
    const { total, scores = [] } = scored.find(({ node }) => node === name) ?? {};
    return {
      name,
      cpus: amountOf("cpu", object.status.allocatable?.["cpu"]) / 1000,
      requested: cpusRequestedBy(others.filter(({ spec }) => spec?.nodeName === name)),
      isTainted: (object.spec?.taints?.length ?? 0) > 0,
      refusedBy: refused.find(({ node }) => node === name)?.plugin,
      total,
      points: scores
        .filter(
          ({ plugin, weighted }) =>
            weighted > 0 && allScores.some((other) => other.plugin === plugin && other.weighted !== weighted),
        )
        .map(({ plugin, weighted }) => ({ plugin, weighted }))
        .toReversed(),
    };
  });
  const request = cpusRequestedBy(pods.filter(({ metadata }) => metadata.name === pod));
  return { data: { pod, request, nodes, chosen }, reveal: 0.9 };
}

function cpusRequestedBy(pods: readonly Api.Pod[]): number {
  return sum(pods.map((pod) => requestOf(pod, "cpu"))) / 1000;
}
