// Reads a figure's `requests` steps for the loads drawing. Unlike a lab's orders, these have times.
import type { SentOrder } from "@workbook/labs";
import type { RecordedRun } from "../../contract.ts";
import type { OrderMark, Stream } from "./model.ts";

type TimedOrder = SentOrder & Pick<OrderMark, "span">;

const OK = 200;

/** The picture ends with the run, while requests are still open, so that it can repeat. */
export function readStream({ start, execution, figure }: RecordedRun): {
  readonly stream: Stream;
  readonly orders: readonly TimedOrder[];
} {
  const { now } = start.simulation;
  const length = execution.world.simulation.now - now;
  const orders = execution.requests.map(({ at, millis, connection, server }): TimedOrder => {
    const pod = /Hostname: (\S+)/.exec(server)?.[1] ?? "";
    return { path: "/", connection, pod, status: pod === "" ? 0 : OK, work: 1, span: { at: at - now, millis } };
  });
  return { stream: { length, repeatsAt: Math.round(length * (figure?.spec.repeatsFrom ?? 0)) }, orders };
}

/** The most orders that have waited at one Pod at the same time. */
export function mostOpenOf(orders: readonly TimedOrder[]): number {
  const served = orders.flatMap(({ pod, span }) => (pod === "" || span === undefined ? [] : [{ pod, ...span }]));
  const counts = served.map(
    ({ pod, at }) =>
      served.filter((other) => other.pod === pod && other.at <= at && at < other.at + other.millis).length,
  );
  return Math.max(0, ...counts);
}
