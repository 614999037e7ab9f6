// After kubernetes v1.36 apiserver/pkg/cel/common/equality.go: which part of the old object a part of the new one is compared with.
import { isEqual } from "../../api/semantic-equal.ts";
import type { StructuralSchema } from "./structural.ts";
import { isRecord } from "../../formats/record.ts";

/** The value that stood at a place before an update; absent where there was none, or where it cannot be told which. */
export interface Before {
  readonly value: unknown;
}

/** What a member was before. */
export function beforeAt(before: Before | undefined, key: string): Before | undefined {
  if (before === undefined || !isRecord(before.value) || !Object.hasOwn(before.value, key)) return undefined;
  return { value: before.value[key] };
}

/** What an item of a list was before: only a list that is a map tells, by the keys of its items. */
export function beforeIn(before: Before | undefined, schema: StructuralSchema, item: unknown): Before | undefined {
  const { "x-kubernetes-list-type": type, "x-kubernetes-list-map-keys": keys = [] } = schema;
  if (before === undefined || type !== "map" || !Array.isArray(before.value) || !isRecord(item)) return undefined;
  const found = (before.value as readonly unknown[]).find(
    (one) => isRecord(one) && keys.every((key) => isEqual(one[key], item[key])),
  );
  return found === undefined ? undefined : { value: found };
}
