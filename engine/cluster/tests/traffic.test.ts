import { expect, test } from "vitest";
import { advance, boot, exec, inject, trafficOf, workers, type World, writeFile } from "../../index.ts";

/** Two Pods behind a Service: one answers 200, the other 404. */
const TWO = ["/=200", "/=404"]
  .map((paths, index) =>
    JSON.stringify({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: `web-${index}`, labels: { app: "web" } },
      spec: {
        containers: [{ name: "c", image: "workbook.example/web-app:1.0", env: [{ name: "HTTP_PATHS", value: paths }] }],
      },
    }),
  )
  .join("\n---\n");

function served(): World {
  const world = writeFile(boot(workers(1), { seed: 1 }), "/home/learner/two.yaml", TWO);
  const applied = advance(exec(world, "kubectl apply -f two.yaml").world, { for: 12_000 });
  return advance(exec(applied, "kubectl expose pod web-0 --name=web --port=8080").world, { for: 3000 });
}

test("a client that keeps its connection meets one Pod, whoever it is", () => {
  const world = served();
  const exchange = { kind: "http", port: 8080, path: "/" } as const;
  const shares = Array.from({ length: 12 }, (_, index) => {
    const client = { name: `client-${index}`, to: { service: "default/web" }, exchange, ratePerSecond: 10 };
    const after = advance(inject(world, { kind: "traffic", client: { ...client, isKeptAlive: true } }), { for: 5000 });
    const { failed, requests } = trafficOf(after, client.name) ?? { failed: -1, requests: 1 };
    return failed / requests;
  });
  expect(new Set(shares)).toEqual(new Set([0, 1]));
});

test("a client with the name of an earlier one gets none of the news that was meant for that one", () => {
  const exchange = { kind: "http", port: 8080, path: "/" } as const;
  const flowTo = (world: World, pod: string): World => {
    const client = { name: "flow", to: { pod: `default/${pod}` }, exchange, ratePerSecond: 10 };
    return advance(inject(world, { kind: "traffic", client }), { for: 2000 });
  };
  const pods = [1, 2].map(
    (node) =>
      `kubectl run web-${node} --image=workbook.example/web-app:1.0 --overrides='{"spec":{"nodeName":"worker-${node}"}}'`,
  );
  const start = exec(boot(workers(2), { seed: 1 }), [...pods, "sleep 12"].join("; ")).world;
  const second = flowTo(inject(flowTo(start, "web-1"), { kind: "end-traffic", name: "flow" }), "web-2");
  const end = exec(second, "kubectl delete pod web-1; sleep 5").world;
  expect(trafficOf(end, "flow")?.requests).toBeGreaterThan(50);
  expect(trafficOf(end, "flow")?.failed).toBe(0);
});
