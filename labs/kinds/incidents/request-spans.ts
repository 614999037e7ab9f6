// The customers' requests as a graph draws them.
import type { Millis } from "@workbook/engine";

/** A response that takes this long is slow. A healthy one takes less than a third of it. */
export const SLOW_MILLIS = 500;

/** A period in which all requests failed, all succeeded slowly, or all succeeded in time. */
export interface RequestSpan {
  readonly from: Millis;
  readonly to: Millis;
  readonly requests: number;
  readonly failed: number;
  readonly slow: number;
}

interface Request {
  readonly sentAt: Millis;
  readonly millis: Millis;
  readonly isServed: boolean;
}

/** Appends a request. `periodMillis` is the time between two requests. */
export function withRequest(
  spans: readonly RequestSpan[],
  { sentAt, millis, isServed }: Request,
  periodMillis: Millis,
): readonly RequestSpan[] {
  const failed = Number(!isServed);
  const slow = Number(isServed && millis >= SLOW_MILLIS);
  const to = sentAt + periodMillis;
  const last = spans.at(-1);
  if (last === undefined || Math.sign(last.failed) !== failed || Math.sign(last.slow) !== slow)
    return [...spans, { from: sentAt, to, requests: 1, failed, slow }];
  return spans.with(spans.length - 1, {
    ...last,
    to,
    requests: last.requests + 1,
    failed: last.failed + failed,
    slow: last.slow + slow,
  });
}
