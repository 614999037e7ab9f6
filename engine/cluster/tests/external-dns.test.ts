import { expect, test } from "vitest";
import { advance, boot, exec, trace, workers } from "../../index.ts";

const outside = [{ name: "public-dns", ip: "198.51.100.53", ports: [53], records: {} }];
const internet = { addresses: { "worker-1": "203.0.113.21" }, visitor: "198.51.100.20" };
const PREFIX = "external-dns.alpha.kubernetes.io";
const start = exec(
  advance(boot({ ...workers(1), addOns: ["external-dns"], outside, internet }, { seed: 1 }), { for: 5000 }),
  `kubectl create service clusterip shop --tcp=80 --clusterip=10.96.0.80; kubectl annotate service shop ${PREFIX}/hostname=shop.example`,
).world;

test.each([
  ["target=203.0.113.7", 300, "203.0.113.7", false],
  ["ttl=30", 30, "10.96.0.80", false],
  ["ttl=2m", 120, "10.96.0.80", false],
  ["ttl=0", 300, "10.96.0.80", false],
  ["ttl=soon", 300, "10.96.0.80", false],
  ["target=other.example", 300, "10.96.0.80", true],
  ["target=203.0.113.7,203.0.113.8", 300, "10.96.0.80", true],
  ["internal-hostname=inner.example", 300, "10.96.0.80", true],
])("ExternalDNS follows the annotation %s, or says that it does not", (annotation, ttl, address, isGap) => {
  const { world, stdout } = exec(
    start,
    `kubectl annotate service shop ${PREFIX}/${annotation}; sleep 2; ssh worker-1 dig @198.51.100.53 shop.example`,
  );
  expect(stdout).toMatch(new RegExp(`^shop.example.\\s+${ttl}\\s+IN\\s+A\\s+${address}$`, "m"));
  expect(JSON.stringify(trace(world, 0)).includes("has no effect")).toBe(isGap);
});

test("curl on the laptop shows the address that a published name has", () => {
  expect(exec(start, "sleep 2; curl -v -m 1 shop.example").stderr).toContain("Trying 10.96.0.80:80...");
});
