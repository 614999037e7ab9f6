import { expect, test } from "vitest";
import type { EndpointAddress, EndpointPort, EndpointSubset } from "../../../api/generated/types.ts";
import { repackSubsets, truncateSubsets } from "./subsets.ts";

const web: EndpointPort = { name: "web", port: 80, protocol: "TCP" };
const metrics: EndpointPort = { name: "metrics", port: 90, protocol: "TCP" };
const a: EndpointAddress = { ip: "10.0.0.1" };
const b: EndpointAddress = { ip: "10.0.0.2" };

test.each<readonly [string, readonly EndpointSubset[], readonly EndpointSubset[]]>([
  [
    "ports that the same addresses serve share a subset",
    [
      { addresses: [b], ports: [web] },
      { addresses: [a, b], ports: [metrics] },
      { addresses: [a], ports: [web] },
    ],
    [{ addresses: [a, b], ports: [web, metrics] }],
  ],
  [
    "an address with two ports stands beside another that has only one of them",
    [
      { addresses: [a], ports: [web, metrics] },
      { addresses: [b], ports: [web] },
    ],
    [
      { addresses: [a], ports: [metrics] },
      { addresses: [a, b], ports: [web] },
    ],
  ],
  [
    "who is ready in one place and not in another is not ready",
    [
      { addresses: [a], ports: [web] },
      { notReadyAddresses: [a], ports: [web] },
    ],
    [{ notReadyAddresses: [a], ports: [web] }],
  ],
  ["addresses without ports stay", [{ addresses: [a] }, { addresses: [b] }], [{ addresses: [a, b] }]],
])("%s", (_, subsets, expected) => {
  expect(repackSubsets(subsets)).toEqual(expected);
});

test("where there are too many addresses, ready ones go before others, and each subset keeps its share", () => {
  const some = (count: number): readonly EndpointAddress[] => Array.from({ length: count }, () => a);
  const cut = (...subsets: readonly (readonly [number, number])[]): unknown =>
    truncateSubsets(
      subsets.map(([ready, notReady]) => ({ addresses: some(ready), notReadyAddresses: some(notReady), ports: [web] })),
      5,
    ).map(({ addresses = [], notReadyAddresses = [] }) => [addresses.length, notReadyAddresses.length]);
  expect(cut([4, 3], [2, 1])).toEqual([
    [4, 0],
    [1, 0],
  ]);
  expect(cut([2, 4], [1, 2])).toEqual([
    [2, 2],
    [1, 0],
  ]);
});
