import type { KubernetesObject } from "../../../api/object.ts";
import { firstInRange, get } from "../../../foundations/kernel/sorted-map.ts";
import type { ServedResource } from "../served.ts";
import { type ServerCall, collectionAt, type ServerState } from "../state.ts";
import { selects, type Selection } from "../watching/watcher.ts";

/** An object's key in its collection: `namespace/name`, or only the name if it is cluster-scoped. */
export function collectionKey(served: ServedResource, namespace: string, name: string): string {
  return served.strategy.resource.namespaced ? `${namespace}/${name}` : name;
}

/** The object that the request names, as it is stored. */
export function findObject(state: ServerState, call: ServerCall): KubernetesObject | undefined {
  const { served, info } = call;
  return get(collectionAt(state, served.prefix).objects, collectionKey(served, info.namespace, info.name));
}

/** Limits a selection to at most `most` objects, from the key `start`. */
export interface SelectionRange {
  /** A name, or `namespace/name` where all namespaces are asked for. */
  readonly start: string;
  readonly most: number;
}

const ALL: SelectionRange = { start: "", most: Number.POSITIVE_INFINITY };

/** The objects of a selection in the order of their keys, as they are stored. */
export function selectObjects(
  state: ServerState,
  served: ServedResource,
  selection: Selection,
  { start, most }: SelectionRange = ALL,
): readonly KubernetesObject[] {
  const { objects } = collectionAt(state, served.prefix);
  const { namespace, labels, fields } = selection;
  const keyPrefix = namespace === "" ? "" : `${namespace}/`;
  const isUnfiltered = labels === undefined && fields === undefined;
  return firstInRange(
    objects,
    { from: `${keyPrefix}${start}`, to: `${keyPrefix}\uffff`, most },
    isUnfiltered ? () => true : (object) => selects(selection, object, served),
  );
}
