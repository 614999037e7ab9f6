import { expect, test } from "vitest";
import { placeInBook } from "./series-order.ts";

test("a series leads to those that exist, and wraps around", () => {
  const ids = ["termination", "cni", "etcd", "probes"];
  const all = new Map(ids.map((id) => [id, { chapter: { path: id, title: id }, levels: [] }]));
  const { otherSeries } = placeInBook({ series: "cni", number: 1, levels: [] }, all);
  expect(otherSeries?.map(({ chapter }) => chapter.path)).toEqual(["probes", "termination", "etcd"]);
});
