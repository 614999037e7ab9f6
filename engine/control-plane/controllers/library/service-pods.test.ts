import { expect, test } from "vitest";
import { goDump } from "../../../api/go/dump.ts";
import { sortedByHash } from "./service-pods.ts";

// As test/parity/data/controllers/52-endpoints-readiness has them in its EndpointSlices.
test("ports stand in the order of their hashes, whatever the service's order is", () => {
  const http = { name: "http", protocol: "TCP", port: 8080 };
  const metrics = { name: "m", protocol: "TCP", port: 9090 };
  const dump = (port: object): string => goDump(port, "v1.EndpointPort");
  expect(sortedByHash([metrics, http], dump)).toEqual([http, metrics]);
  expect(sortedByHash([http, metrics], dump)).toEqual([http, metrics]);
});
