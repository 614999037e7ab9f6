import { expect, test } from "vitest";
import { parseFlannelConfig } from "./flannel-config.ts";

const parse = (more: object) =>
  parseFlannelConfig(JSON.stringify({ Network: "10.244.0.0/16", Backend: { Type: "vxlan" }, ...more }));

test("a backend's key outside Backend is ignored", () => {
  expect(parse({ DirectRouting: true })).toMatchObject({ backend: "vxlan", isDirect: false });
});

test.each(["EnableIPv6", "SubnetLen", "IPv6SubnetMin"])("%s is refused as not simulated", (key) => {
  expect(parse({ [key]: 1 })).toContain("not simulated");
});
