// Reads the lanes drawing for `show: exit`: the requests and the orders that a deleted Pod saves or loses.
import type { PictureOptions } from "@workbook/labs";
import { requestsOf } from "../../reading/pod-life.ts";
import type { SampledRun } from "../../reading/samples.ts";
import { followPod } from "./handover.ts";
import { ordersOf } from "./leaving-story.ts";
import type { ExitPicture, LanesResult } from "./model.ts";
import { shutdownFacts, shutdownOf } from "./shutdown.ts";
import { deletedPod, noLanes } from "./termination.ts";

export function exitLanes(wholeRun: SampledRun, options: PictureOptions["lanes"]): LanesResult {
  const pod = deletedPod(wholeRun);
  if (pod === undefined) return noLanes(wholeRun);
  const { run, life, routing, requests } = followPod(wholeRun, pod, requestsOf(wholeRun));
  if (life.grace === undefined) return noLanes(wholeRun);
  const shutdown = shutdownOf(run, life, life.grace);
  const { sigtermAt, exitAt, workDoneAt = exitAt } = shutdown;
  const orders = ordersOf(shutdown, options.orders) ?? [];
  const orderMillis = (workDoneAt - sigtermAt) / orders.length;
  const exit: ExitPicture = {
    sigtermAt,
    exitAt,
    isKilled: shutdown.ending === "killed",
    reroutedAt: routing.reroutedAt,
    requests: requests.filter(({ at, isOk }) => at >= 0 || !isOk),
    orders: orders.map(({ isOk }, index) => ({ at: sigtermAt + (index + 0.5) * orderMillis, isOk })),
  };
  return {
    data: { window: { from: 0, to: run.length }, lanes: [], exit },
    facts: { ...shutdownFacts(shutdown), ordersLost: orders.filter(({ isOk }) => !isOk).length },
  };
}
