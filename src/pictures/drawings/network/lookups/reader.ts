import { exec } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../../contract.ts";
import { TRAVEL_END } from "../../kit/layout/phases.ts";
import { worldAfter } from "../../reading/commands.ts";
import { findObject } from "../../reading/lookup.ts";
import { amountOf } from "../../reading/measures.ts";
import { untilChanged } from "../../reading/sampling.ts";
import type { Lookup, LookupsContent } from "./model.ts";
import { lookupOf, queriesBetween, resolverOf } from "./resolver.ts";

export const lookupsReader: Reader<"lookups", LookupsContent> = {
  read: (run, options) => {
    const data = untilChanged(run, options, () => read(run, options));
    return { data, facts: { sent: queryCount(data) }, reveal: TRAVEL_END };
  },
  showsTrouble: ({ lookups }) => lookups.some(({ isGood }) => !isGood),
  measures: (content) => [amountOf("queries", queryCount(content))],
};

function read(run: PictureRun, { pod, namespace = "default", names }: PictureOptions["lookups"]): LookupsContent {
  const world = worldAfter(run.world);
  const client = findObject(world, "pods", pod, namespace);
  const resolver = client && resolverOf(world, client);
  const lookups = names.map((wanted): Lookup => {
    if (resolver === undefined) return { ...wanted, queries: [], unsent: [], isGood: false };
    const later = exec(world, `kubectl exec ${pod} -n ${namespace} -- curl -s -m 1 http://${wanted.name}`).world;
    return lookupOf(wanted, resolver, queriesBetween(world, later));
  });
  return { pod, ndots: resolver?.ndots, lookups, isFailed: run.moment === "failed" };
}

function queryCount({ lookups }: LookupsContent): number {
  return lookups.flatMap(({ queries }) => queries).length;
}
