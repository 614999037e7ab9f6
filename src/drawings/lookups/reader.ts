import { exec, trace } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { worldAfter } from "../reading/commands.ts";
import { amountOf } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import type { Lookup, LookupsContent } from "./model.ts";

export const lookupsReader: Reader<"lookups", LookupsContent> = {
  read: (run, options) => ({ data: untilChanged(run, options, () => read(run, options)) }),
  showsTrouble: ({ lookups }) => lookups.some(({ isGood }) => !isGood),
  measures: ({ lookups }) => [amountOf("queries", lookups.flatMap(({ queries }) => queries).length)],
};

const CURL_CANNOT_RESOLVE = 6;

function read(run: PictureRun, { pod, namespace = "default", names }: PictureOptions["lookups"]): LookupsContent {
  const world = worldAfter(run.world);
  const inPod = `kubectl exec ${pod} -n ${namespace} --`;
  const config = exec(world, `${inPod} cat /etc/resolv.conf`);
  const ndots = config.exitCode === 0 ? Number(/ndots:(\d+)/.exec(config.stdout)?.[1] ?? 1) : undefined;
  const lookups = names.map(({ name, maxQueries }): Lookup => {
    const { world: later, exitCode } = exec(world, `${inPod} curl -s -m 1 http://${name}`);
    const queries = trace(later, world.simulation.trace?.line.id)
      .filter(({ reason }) => reason === "NameAsked")
      .map(({ facts }) => String(facts?.["name"]).replace(/\.$/, ""));
    const isResolved = queries.length > 0 && exitCode !== CURL_CANNOT_RESOLVE;
    return { name, queries, isResolved, maxQueries, isGood: isResolved && queries.length <= maxQueries };
  });
  return { pod, ndots, lookups, isFailed: run.moment === "failed" };
}
