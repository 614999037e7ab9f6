// After kubernetes v1.36 pkg/controller/controller_utils.go, UIDTrackingControllerExpectations.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";

/**
 * The creations and deletions that a controller has requested but not yet observed. Its cache lags, so without these it
 * would request them again.
 */
export type Expectations = SortedMap<string, Expectation>;

export interface Expectation {
  readonly creations: number;
  readonly deletions: number;
  /** The objects whose deletion is expected, if they are tracked individually. */
  readonly deleted: SortedMap<string, true>;
  readonly at: Millis;
}

/** Unfulfilled expectations expire after this time. Source: controller_utils.go ExpectationsTimeout. */
export const EXPECTATIONS_TIMEOUT_MILLIS: Millis = 300_000;

export function areSatisfied(expectations: Expectations, key: string, now: Millis): boolean {
  const expectation = get(expectations, key);
  if (expectation === undefined) return true;
  return (
    (expectation.creations <= 0 && expectation.deletions <= 0) || now - expectation.at > EXPECTATIONS_TIMEOUT_MILLIS
  );
}

export function expectCreations(
  expectations: Expectations,
  key: string,
  expected: { readonly count: number; readonly now: Millis },
): Expectations {
  return set(expectations, key, { creations: expected.count, deletions: 0, deleted: null, at: expected.now });
}

export function expectDeletions(
  expectations: Expectations,
  key: string,
  expected: { readonly objects: readonly string[]; readonly now: Millis },
): Expectations {
  let deleted: SortedMap<string, true> = null;
  for (const object of expected.objects) deleted = set(deleted, object, true);
  return set(expectations, key, { creations: 0, deletions: expected.objects.length, deleted, at: expected.now });
}

export function expectBoth(
  expectations: Expectations,
  key: string,
  expected: { readonly creations: number; readonly deletions: number; readonly now: Millis },
): Expectations {
  const { creations, deletions, now } = expected;
  return set(expectations, key, { creations, deletions, deleted: null, at: now });
}

export function sawCreation(expectations: Expectations, key: string, count = 1): Expectations {
  const expectation = get(expectations, key);
  if (expectation === undefined) return expectations;
  return set(expectations, key, { ...expectation, creations: expectation.creations - count });
}

/** Records an observed deletion. One that was not expected, or was already counted, is ignored. */
export function sawDeletion(expectations: Expectations, key: string, object: string): Expectations {
  const expectation = get(expectations, key);
  if (expectation === undefined || get(expectation.deleted, object) === undefined) return expectations;
  const deleted = remove(expectation.deleted, object);
  return set(expectations, key, { ...expectation, deleted, deletions: expectation.deletions - 1 });
}

/** Records observed deletions that are only counted, not tracked individually. */
export function sawAnyDeletion(expectations: Expectations, key: string, count = 1): Expectations {
  const expectation = get(expectations, key);
  if (expectation === undefined) return expectations;
  return set(expectations, key, { ...expectation, deletions: expectation.deletions - count });
}

export function forgetExpectations(expectations: Expectations, key: string): Expectations {
  return remove(expectations, key);
}
