// Reads when the owner was paged, and when they should have been.
import { evaluateAlerts, rulesOf, samplesOf, type ShopHealth, type World } from "@workbook/engine";
import { expressionRow } from "../../monitoring/paging/expression.ts";
import type { Row, Span } from "../../sketch/model.ts";

export interface Paging {
  readonly outage: Span | undefined;
  readonly phases: readonly AlertPhase[];
  /** The learner's first paging rule, and the graph of what it measured. */
  readonly rule: { readonly query: string; readonly graph: Row | undefined } | undefined;
}

/** A period in which an alert is pending or firing. */
interface AlertPhase extends Span {
  readonly name: string;
  readonly isFiring: boolean;
}

/** Undefined if there was no page, and should have been none. */
export function readPaging(
  world: World,
  day: Span,
  history: readonly ShopHealth[],
  outageSecondsMin: number,
): Paging | undefined {
  const outage = outageIn(history, outageSecondsMin);
  const phases = phasesIn(world, day);
  if (outage === undefined && !phases.some(({ isFiring }) => isFiring)) return undefined;
  return { outage, phases, rule: ruleIn(world, day) };
}

/** The time until the end of the day in which no order succeeded or a receipt waited, if that is long enough. */
function outageIn(history: readonly ShopHealth[], minSeconds: number): Span | undefined {
  const { at: to = 0, receipts } = history.at(-1) ?? {};
  const lastSuccess = history.findLastIndex(({ requests }) => requests.total > requests.failed);
  const firstFailure = history.slice(lastSuccess + 1).find(({ requests }) => requests.failed > 0);
  const ordersFailSince = firstFailure?.at ?? to;
  const receiptWaitsSince = to - (receipts?.oldestMillis ?? 0);
  const from = Math.min(ordersFailSince, receiptWaitsSince);
  return to - from < minSeconds * 1000 ? undefined : { from, to };
}

function phasesIn(world: World, day: Span): readonly AlertPhase[] {
  const { epochMillis } = world.simulation;
  const samples = samplesOf(world);
  const { alerts = [] } = samples ? evaluateAlerts(samples, rulesOf(world), epochMillis, epochMillis + day.to) : {};
  const timeOf = (at: number): number => Math.max(day.from, Math.min(day.to, at - epochMillis));
  return alerts
    .filter(({ labels }) => labels["severity"] === "page")
    .flatMap(({ name, activeAt, endedAt = Infinity, firedAt = endedAt }) => [
      { from: timeOf(activeAt), to: timeOf(firedAt), name, isFiring: false },
      { from: timeOf(firedAt), to: timeOf(endedAt), name, isFiring: true },
    ])
    .filter(({ from, to }) => to > from);
}

function ruleIn(world: World, day: Span): Paging["rule"] {
  const groups = rulesOf(world).map((group) => ({
    ...group,
    rules: group.rules.filter(({ labels }) => labels.get("severity")?.text === "page"),
  }));
  const [rule] = groups.flatMap(({ rules }) => rules);
  const samples = samplesOf(world);
  const graph = samples && expressionRow(groups, { samples, epochMillis: world.simulation.epochMillis }, day);
  return rule && { query: rule.query, graph };
}
