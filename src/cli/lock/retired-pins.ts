// Lock files may pin labs that have left the book, and older ones call some of those optional.
import { isRetired } from "@workbook/labs";

type ById<Value> = Readonly<Record<string, Value>>;

interface Pins {
  readonly labs: ById<unknown>;
  readonly weights?: ById<number>;
  readonly handedOut?: ById<unknown>;
  readonly optional?: unknown;
}

/** Takes those pins out of `labs`. The required ones move to `retired`. */
export function withoutRetiredPins<Lock extends Pins>({
  optional,
  ...lock
}: Lock): Omit<Lock, "optional"> & { readonly retired: ById<unknown> } {
  const isOptional = (id: string): boolean => Array.isArray(optional) && optional.includes(id);
  const isKept = (id: string): boolean => !isRetired(id) && !isOptional(id);
  return {
    ...lock,
    labs: entriesIf(lock.labs, isKept),
    retired: entriesIf(lock.labs, (id) => isRetired(id) && !isOptional(id)),
    ...(lock.weights && { weights: entriesIf(lock.weights, isKept) }),
    ...(lock.handedOut && { handedOut: entriesIf(lock.handedOut, isKept) }),
  };
}

export function entriesIf<Value>(byId: ById<Value>, isKept: (id: string) => boolean): ById<Value> {
  return Object.fromEntries(Object.entries(byId).filter(([id]) => isKept(id)));
}
