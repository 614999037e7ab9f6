// A condition on what Pods request or are limited to, whether their containers or the Pods themselves state it.
import { type Api, formatQuantity, milliValue, objectsIn, podAmounts, type World } from "@workbook/engine";
import { type Fact, phrase } from "../model/phrase.ts";
import { firstOf } from "./network/connections.ts";
import type { Condition } from "./goals.ts";

export interface AmountRange {
  /** The Pods' label `app`. */
  readonly app: string;
  readonly of: `${"requests" | "limits"}.${"cpu" | "memory"}`;
  readonly min?: string;
  readonly max?: string;
}

/** The application has Pods, and each has an amount in the range. Pods that have failed or are terminating do not count. */
export function amountWithin(reason: string, range: AmountRange, namespace = "default"): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const pods = (objectsIn(world, { plural: "pods", namespace }) as readonly Api.Pod[]).filter(
      ({ metadata, status }) =>
        metadata.labels?.["app"] === range.app && metadata.deletionTimestamp === undefined && status.phase !== "Failed",
    );
    if (pods.length === 0) return phrase("app-has-no-pod", { app: range.app, namespace });
    return firstOf(pods, (pod) => findWrongAmount(pod, range));
  };
  return { reason, inWorld };
}

function findWrongAmount(pod: Api.Pod, { app, of, min, max }: AmountRange): Fact | undefined {
  const [part, resource] = of.split(".") as ["requests" | "limits", string];
  const quantity = podAmounts(pod, part)[resource];
  if (quantity === undefined || (part === "limits" && !isLimited(pod, resource)))
    return phrase("amount-not-set", { app, of });
  const amount = formatQuantity(quantity);
  const isTooSmall = min !== undefined && milliValue(amount) < milliValue(min);
  const isTooLarge = max !== undefined && milliValue(amount) > milliValue(max);
  return isTooSmall || isTooLarge ? phrase("amount-is", { app, of, amount }) : undefined;
}

/** The sum of the containers' limits is no limit if one container has none. */
function isLimited({ spec }: Api.Pod, resource: string): boolean {
  return (
    spec.resources?.limits?.[resource] !== undefined ||
    spec.containers.every(({ resources }) => resources?.limits?.[resource] !== undefined)
  );
}
