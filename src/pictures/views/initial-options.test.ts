import { expect, test } from "vitest";
import { playgroundOf } from "../../runtime/protocol/playground.ts";
import { initialOptionsOf } from "./initial-options.ts";

test("the control plane is shown in the chapters and labs about it", () => {
  for (const id of ["components", playgroundOf("scheduler"), "api-server/webhook-trap"])
    expect(initialOptionsOf("cluster", id)).toEqual({ control: "shown" });
  expect(initialOptionsOf("cluster", playgroundOf("probes"))).toEqual({});
  expect(initialOptionsOf("timeline", "components")).toEqual({});
});

test("the slow tier has to be found from latency, while other dashboards are whole", () => {
  expect(initialOptionsOf("metrics", "monitoring/the-slow-tier")).toEqual({ panels: "average" });
  expect(initialOptionsOf("metrics", playgroundOf("monitoring"))).toEqual({});
});
