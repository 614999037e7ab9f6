import { expect, test } from "vitest";
import type { Pod } from "../../../api/generated/types.ts";
import { fromEntries, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { type Lister, listerOf } from "./cache.ts";
import { ownedPods, pods } from "./watched.ts";

function podNamed(name: string): Pod {
  const ownerReferences = [{ apiVersion: "apps/v1", kind: "ReplicaSet", name: "web", uid: "owner", controller: true }];
  return { metadata: { name, namespace: "default", ownerReferences }, spec: { containers: [] }, status: {} };
}

function listerWith(...names: readonly string[]): Lister {
  const items: SortedMap<string, Pod> = fromEntries(names.map((name) => [`default/${name}`, podNamed(name)] as const));
  const caller = { identity: { user: "test", groups: [] }, userAgent: "test" };
  return listerOf([
    { source: { resource: pods.resource, server: "control-plane/kube-apiserver", caller, id: 1 }, items },
  ]);
}

test("objects are found by their owner, whichever collection was looked at before", () => {
  const names = (lister: Lister): readonly unknown[] =>
    lister.by(pods, "controller", "owner").map(({ metadata }) => metadata.name);
  const two = listerWith("web-1", "web-2");
  const other = listerWith("web-2", "web-3", "web-4");
  expect(names(two)).toEqual(["web-1", "web-2"]);
  expect(names(other)).toEqual(["web-2", "web-3", "web-4"]);
  expect(names(two)).toEqual(["web-1", "web-2"]);
  expect(names(listerOf([]))).toEqual([]);
});

test("objects are counted by their owner", () => {
  const sizes = (lister: Lister): readonly number[] => lister.tally(ownedPods, "owner").map(({ size }) => size);
  expect(sizes(listerWith("web-1", "web-2"))).toEqual([2]);
  expect(sizes(listerWith("web-3"))).toEqual([1]);
});
