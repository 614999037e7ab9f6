import { shopHistoryOf } from "@workbook/engine";
import type { Evidence, Outage } from "../../model/lab.ts";

const SAMPLE_MILLIS = 100;
/** A receipt is lost with its Pod, which can be inspected only before that. */
const BEFORE_LOSS_MILLIS = 1000;

/** The periods of a test run in which the tea shop's orders failed or its receipts were lost. */
export function shopOutagesIn({ world, forkedAt, lines }: Evidence): readonly Outage[] {
  const samples = shopHistoryOf(world, { since: forkedAt, stepMillis: SAMPLE_MILLIS });
  const deletions = lines.filter(({ reason, object }) => reason === "ObjectDeleted" && object?.kind === "Pod");
  return samples.flatMap(({ at, requests, receipts }, index) => {
    const before = samples[index - 1]?.receipts ?? receipts;
    if (receipts.lost <= before.lost) return requests.failed > 0 ? [{ from: at, to: at }] : [];
    // The loss is counted only when the receipt was due.
    const lostAt = deletions.findLast((line) => line.at <= at)?.at ?? at;
    return [{ from: lostAt - BEFORE_LOSS_MILLIS, to: at }];
  });
}
