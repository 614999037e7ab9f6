import type { StoredObject } from "../../api/object.ts";
import { prefixOf } from "../../control-plane/apiserver/served.ts";
import type { ServerState } from "../../control-plane/apiserver/state.ts";
import { get, type SortedMap, values, valuesWithPrefix } from "../../foundations/kernel/sorted-map.ts";
import { clusterNamed } from "../boot/clusters.ts";
import type { World } from "../world.ts";

/** A collection, or the part of it in one namespace. */
export interface Collection {
  /** The API group; the core group when absent. */
  readonly group?: string;
  readonly plural: string;
  readonly namespace?: string;
  /** The cluster, where there are several; the first one when absent. */
  readonly cluster?: string;
}

/** Reads a collection directly from the API server's cache, in key order, without making a request. */
export function objectsIn(world: World, collection: Collection): readonly StoredObject[] {
  const objects = treeOf(world, collection);
  const { namespace } = collection;
  return namespace === undefined ? values(objects) : valuesWithPrefix(objects, `${namespace}/`);
}

/** One object as the API server has it, or undefined. */
export function objectAt(world: World, reference: Collection & { readonly name: string }): StoredObject | undefined {
  const { namespace, name } = reference;
  return get(treeOf(world, reference), namespace === undefined ? name : `${namespace}/${name}`);
}

function treeOf(world: World, collection: Collection): SortedMap<string, StoredObject> {
  const server = clusterNamed(world.topology, collection.cluster)?.server ?? "";
  const state = get(world.simulation.residents, server)?.state as ServerState | undefined;
  const { group = "", plural } = collection;
  const collections = state?.collections ?? null;
  // Custom resources are kept under their group as well.
  return (get(collections, `${group}/${plural}`) ?? get(collections, prefixOf(group, plural)))?.objects ?? null;
}
