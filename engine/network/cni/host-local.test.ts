import { expect, test } from "vitest";
import type { CniCall, CniHost, Range } from "./call.ts";
import { hostLocal } from "./host-local.ts";

type AllocationCall = Pick<CniCall, "container"> & Partial<Pick<CniCall, "verb" | "ip">>;

/** The address or the refusal of each ADD. */
function allocate(set: readonly Range[], steps: readonly (string | AllocationCall)[]): readonly (string | undefined)[] {
  let host = { reservations: {} } as CniHost;
  return steps.flatMap((step) => {
    const call = {
      verb: "ADD",
      netns: "",
      interface: "eth0",
      ...(typeof step === "string" ? { container: step } : step),
    } as const;
    const outcome = hostLocal(host, { ...call, config: { name: "pods", ipam: { ranges: [set] } } });
    host = outcome.host;
    return call.verb === "DEL" ? [] : ["refusal" in outcome ? outcome.refusal : outcome.result.ips?.[0]?.address];
  });
}

test("the size of a range costs nothing", () => {
  expect(allocate([{ subnet: "0.0.0.0/0" }], ["a", { container: "b", ip: "240.0.0.1" }, "c", "a"])).toEqual([
    "0.0.0.2/0",
    "240.0.0.1/0",
    "240.0.0.2/0",
    "failed to allocate for range 0: 0.0.0.2 has been allocated to a, duplicate allocation is not allowed",
  ]);
});

test("the search skips gateways, goes on to the next range, and wraps around", () => {
  const steps = ["a", { container: "a", verb: "DEL" }, "b", "c", "d"] as const;
  expect(allocate([{ subnet: "10.0.0.0/30" }, { subnet: "10.0.1.0/30" }], steps)).toEqual([
    "10.0.0.2/30",
    "10.0.1.2/30",
    "10.0.0.2/30",
    "failed to allocate for range 0: no IP addresses available in range set: 10.0.0.1-10.0.0.2,10.0.1.1-10.0.1.2",
  ]);
});
