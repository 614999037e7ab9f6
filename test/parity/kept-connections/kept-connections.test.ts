// Replaces simulated servers under the load that `kept-connections/record.ts` sent to real ones.
import { advance, boot, exec, inject, trace, trafficOf, workers, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import recording from "../data/kept-connections.json" with { type: "json" };

const { everyMillis, requestMillis } = recording.load;
const imageProfiles = (["exit", "drain", "close"] as const).map((onSigterm) => ({
  image: onSigterm,
  ports: [80],
  onSigterm,
  requestMillis,
}));
const cluster = boot({ ...workers(1), imageProfiles, addOns: ["ingress-controller"] }, { seed: 1 });

function webApp(mode: string): object {
  const settings = { PORT: "80", LATENCY_MS: String(requestMillis), DRAIN_SECONDS: "2", DRAIN_MODE: mode };
  return {
    image: "workbook.example/web-app:1.0",
    env: Object.entries(settings).map(([name, value]) => ({ name, value })),
  };
}

/** The containers that stand for each recorded server. */
const MODELS: Readonly<Record<string, readonly object[]>> = {
  "node exit": [{ image: "exit" }, webApp("serve")],
  "node server.close()": [{ image: "drain" }, webApp("stop-listening")],
  "node Connection: close": [webApp("close-connections")],
  "nginx SIGTERM": [
    { image: "nginx:1.27", lifecycle: { preStop: { exec: { command: ["sh", "-c", "sleep 3; nginx -s stop"] } } } },
  ],
  "nginx SIGQUIT": [{ image: "close" }, { image: "nginx:1.27" }],
};

function run(world: World, line: string): World {
  const result = exec(world, line);
  expect(result.exitCode, result.stderr).toBe(0);
  return result.world;
}

function replace(container: object, service: string): object {
  const containers = [{ name: "web", lifecycle: { preStop: { sleep: { seconds: 3 } } }, ...container }];
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "old", labels: { app: "web" } },
    spec: { containers },
  };
  const ready = [
    `echo '${JSON.stringify(pod)}' | kubectl create -f -`,
    "kubectl run new --image=exit --labels=app=web",
    "kubectl create service clusterip web --tcp=80",
    "kubectl create ingress web --class=workbook --rule='/*=web:80'",
    "sleep 30",
  ].reduce(run, cluster);
  const exchange = { kind: "http", port: 80, path: "/" } as const;
  const client = { name: "pool", to: { service }, exchange, ratePerSecond: 1000 / everyMillis, isPooled: true };
  const loaded = advance(inject(ready, { kind: "traffic", client }), { for: 2000 });
  expect(trafficOf(loaded, "pool")).toMatchObject({ requests: 80, failed: 0 });
  const world = run(loaded, "kubectl delete pod old; sleep 5");
  const { failed = 0, lastFailureAt = 0 } = trafficOf(world, "pool") ?? {};
  expect(lastFailureAt, "the client reconnects").toBeLessThan(world.simulation.now - 3000);
  const isKilled = trace(world).some(
    ({ reason, facts }) => reason === "ContainerExited" && facts?.["exitCode"] === 137,
  );
  return { losesRequests: failed > 0, isKilled };
}

function expectAsRecorded(simulated: object, runs: typeof recording.behindTraefik.withPause): void {
  for (const { lost, isKilled } of runs) expect(simulated).toEqual({ losesRequests: lost > 0, isKilled });
}

test.each(recording.servers)("$name, behind a Service", ({ name, runs }) => {
  for (const container of MODELS[name]!) expectAsRecorded(replace(container, "default/web"), runs);
});

test("behind a proxy that follows the endpoints, a pause is enough", () => {
  expectAsRecorded(replace({ image: "exit" }, "kube-system/ingress-controller"), recording.behindTraefik.withPause);
});
