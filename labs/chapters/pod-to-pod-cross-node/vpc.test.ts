import { expect, test } from "vitest";
import { eniCountFor, INSTANCE_TYPES, maxPodsOn, type WarmTarget } from "./vpc.ts";

const SMALL = INSTANCE_TYPES["t3.small"] ?? { cards: 0, addresses: 0 };
const LARGE = { cards: 15, addresses: 50 };
const WHOLE_CARD: WarmTarget = { cards: 1 };

test("each type takes as many Pods as AWS states", () => {
  expect(Object.values(INSTANCE_TYPES).map(maxPodsOn)).toEqual([11, 29, 58]);
});

// Source: amazon-vpc-cni-k8s docs/eni-and-ip-target.md, the rows without MINIMUM_IP_TARGET above what is needed.
test.each([
  ["t3.small", SMALL, WHOLE_CARD, { 0: 1, 5: 3, 9: 3 }],
  ["t3.small with one address free", SMALL, { addresses: 1 }, { 0: 1, 5: 2, 9: 3 }],
  ["p3dn.24xlarge", LARGE, WHOLE_CARD, { 0: 1, 3: 2, 95: 3 }],
  ["p3dn.24xlarge with five addresses free", LARGE, { addresses: 5 }, { 7: 1, 15: 1, 45: 2 }],
])("%s has the cards that the plugin's documentation lists", (_, machine, stock, cards) => {
  const found = Object.keys(cards).map((pods) => [pods, eniCountFor(machine, Number(pods), stock)]);
  expect(Object.fromEntries(found)).toEqual(cards);
});
