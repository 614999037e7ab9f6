// Conditions on the tea shop's four measures of health.
import { type ShopHealth, shopHealthOf, type World } from "@workbook/engine";
import { type Fact, phrase } from "../../model/phrase.ts";
import type { Condition } from "../../checks/goals.ts";
import type { ShopLimits } from "../spec.ts";

export function shopCondition(reason: string, limits: ShopLimits, namespace?: string): Condition {
  const { requests, orders, receipts, report, lastSeconds = Infinity } = limits;
  const inWorld = (world: World): Fact | undefined => {
    const since = world.simulation.now - lastSeconds * 1000;
    const health = shopHealthOf(world, { namespace, since, reportUrl: report?.url });
    return (
      (requests && requestsProblem(health, requests)) ??
      (orders && ordersProblem(health, orders)) ??
      (receipts && receiptsProblem(health, receipts)) ??
      (report && reportProblem(health, report))
    );
  };
  return { reason, inWorld };
}

type Limits = Required<ShopLimits>;

function requestsProblem({ requests }: ShopHealth, { maxFailed = 0 }: Limits["requests"]): Fact | undefined {
  const { total, failed, lastFailure: status = "" } = requests;
  if (total === 0) return phrase("shop-no-requests");
  if (failed <= maxFailed) return undefined;
  if (status === "timeout") return phrase("shop-timeout", { failed, total });
  return status === "refused"
    ? phrase("shop-refused", { failed, total })
    : phrase("shop-status", { failed, total, status });
}

/** A shop that accepts no order loses none, which must not pass. */
function ordersProblem(
  { orders: { accepted, lost } }: ShopHealth,
  { maxLost = 0 }: Limits["orders"],
): Fact | undefined {
  if (accepted === 0) return phrase("shop-no-orders");
  return lost > maxLost ? phrase("shop-lost-orders", { count: lost, total: accepted }) : undefined;
}

function receiptsProblem({ orders, receipts }: ShopHealth, limits: Limits["receipts"]): Fact | undefined {
  const { maxSeconds: limit, maxLost = 0, maxRepeated = 0 } = limits;
  const { lost, repeated, longestMillis } = receipts;
  const total = orders.accepted;
  if (total === 0) return phrase("shop-no-orders");
  if (lost > maxLost) return phrase("shop-lost-receipts", { count: lost, total });
  if (repeated > maxRepeated) return phrase("shop-repeated-receipts", { count: repeated, total });
  const seconds = Math.ceil(longestMillis / 1000);
  return seconds > limit ? phrase("shop-late-receipt", { seconds, limit }) : undefined;
}

function reportProblem({ report }: ShopHealth, { maxSeconds: limit, url }: Limits["report"]): Fact | undefined {
  if (report === undefined)
    return url === undefined ? phrase("shop-no-report") : phrase("shop-no-report-sent", { url });
  const seconds = Math.ceil(report.ageMillis / 1000);
  return seconds > limit ? phrase("shop-old-report", { seconds, limit }) : undefined;
}
