// The faults and checks of the series, in whose test runs the Pod `shop` starts, serves `customers` and gets into trouble.
import { trafficOf } from "@workbook/engine";
import { ruleFailure } from "../../checks/objects.ts";
import { killsIn } from "../../checks/pod-lines.ts";
import { atTheEnd } from "../../checks/temporal.ts";
import type { Evaluator, TimedSteps } from "../../model/lab.ts";

/** A part of the run, which the picture frames. */
interface Goal {
  readonly fromSeconds: number;
  readonly toSeconds: number;
}

const CUSTOMERS = {
  name: "customers",
  to: { service: "default/shop" },
  exchange: { kind: "http", port: 8080, path: "/" },
  ratePerSecond: 4,
  timeoutMillis: 5000,
} as const;

export function openAt(seconds: number): TimedSteps {
  return { atMillis: seconds * 1000, steps: [{ kind: "traffic", client: CUSTOMERS }] };
}

export function disturbAt(seconds: number, change: string): TimedSteps {
  return { atMillis: seconds * 1000, steps: [{ kind: "container", namespace: "default", pod: "shop", change }] };
}

/** Repeats the fault every second, so that a restart does not cure it. */
export function disturbFrom(seconds: number, untilSeconds: number, change: string): readonly TimedSteps[] {
  return Array.from({ length: untilSeconds - seconds }, (_, index) => disturbAt(seconds + index, change));
}

export function servesDuring({ fromSeconds, toSeconds }: Goal, message = "served"): Evaluator {
  return atTheEnd(({ world, forkedAt }) => {
    const spans = trafficOf(world, CUSTOMERS.name)?.spans ?? [];
    const inside = spans.filter(
      ({ from, to }) => to > forkedAt + fromSeconds * 1000 && from < forkedAt + toSeconds * 1000,
    );
    return inside.length > 0 && inside.every(({ failed }) => failed === 0) ? undefined : ruleFailure(message, {});
  });
}

export function killsDuring({ fromSeconds, toSeconds }: Goal): Evaluator {
  return atTheEnd(({ lines, forkedAt }) => {
    const times = killsIn(lines, "shop").map(({ line }) => (line.at - forkedAt) / 1000);
    if (times.some((at) => at < fromSeconds)) return ruleFailure("killed/early", {});
    return times.some((at) => at <= toSeconds) ? undefined : ruleFailure("killed", {});
  });
}

export function sparesUntil(seconds: number): Evaluator {
  return atTheEnd(({ lines, forkedAt }) => {
    const isKilled = killsIn(lines, "shop").some(({ line }) => line.at - forkedAt < seconds * 1000);
    return isKilled ? ruleFailure("spared", {}) : undefined;
  });
}
