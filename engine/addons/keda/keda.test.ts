import { expect, test } from "vitest";
import { advance, boot, cluster, exec, type World, writeFile } from "../../index.ts";

function run(world: World, ...lines: readonly string[]): World {
  return lines.reduce((next, line) => {
    const done = exec(next, line);
    expect(done.stderr).toBe("");
    return done.world;
  }, world);
}

function scaledObject(trigger: string, more = ""): string {
  return `apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: worker}
spec:
  scaleTargetRef: {name: worker}
  pollingInterval: 10
  cooldownPeriod: 60
  maxReplicaCount: 6
${more}  triggers:
${trigger}
`;
}

function worldWith(manifest: string): World {
  const up = boot({ ...cluster(3), addOns: ["keda"] }, { seed: 1 });
  const world = run(up, "kubectl create deployment worker --image=nginx:1.27 --replicas=1");
  return run(writeFile(world, "/home/learner/so.yaml", manifest), "kubectl apply -f so.yaml");
}

function replicasOf(world: World): string {
  return exec(world, "kubectl get deployment worker -o jsonpath={.spec.replicas}").stdout;
}

const WORKLOAD = `  - {type: kubernetes-workload, metadata: {podSelector: "queue=mail", value: "2"}}`;

test("a workload goes to zero without work, wakes with it, and an HPA sizes it in between", () => {
  const idle = advance(worldWith(scaledObject(WORKLOAD)), { for: 30_000 });
  expect(replicasOf(idle)).toBe("0");
  const busy = run(
    idle,
    ...["a", "b", "c", "d", "e"].map((name) => `kubectl run ${name} --image=nginx:1.27 --labels=queue=mail`),
  );
  const awake = advance(busy, { for: 12_000 });
  expect(Number(replicasOf(awake))).toBeGreaterThan(0);
  const sized = advance(busy, { for: 60_000 });
  expect(replicasOf(sized)).toBe("3");
  expect(exec(sized, "kubectl get scaledobject worker --no-headers").stdout).toMatch(
    /^worker +apps\/v1.Deployment +worker +(<none>)? +6 +True +True/,
  );
  expect(exec(sized, "kubectl get events -o jsonpath={.items[*].message}").stdout).toContain(
    "Scaled apps/v1.Deployment default/worker from 0 to 1, triggered by kubernetesWorkloadScaler",
  );
  const done = run(sized, "kubectl delete pods -l queue=mail --wait=false");
  expect(Number(replicasOf(advance(done, { for: 40_000 })))).toBeGreaterThan(0);
  expect(replicasOf(advance(done, { for: 140_000 }))).toBe("0");
});

const API = `  - {type: metrics-api, metadata: {url: "http://queue.default.svc/state.json", valueLocation: queue.length, targetValue: "5"}}`;
const QUEUE = `apiVersion: v1
kind: Pod
metadata: {name: queue, labels: {app: queue}}
spec:
  volumes: [{name: state, configMap: {name: state}}]
  containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: state, mountPath: /usr/share/nginx/html}]}]
`;

test("a trigger reads a number from a Service of the cluster", () => {
  const asleep = advance(worldWith(scaledObject(API)), { for: 30_000 });
  expect(exec(asleep, "kubectl get events -o jsonpath={.items[*].message}").stdout).toContain(
    "error requesting metrics endpoint: ",
  );
  expect(exec(asleep, "kubectl describe scaledobject worker").stdout).toContain("TriggerError");
  // Nobody knows whether there is work, so nobody ends it.
  expect(replicasOf(asleep)).toBe("1");
  const world = run(
    writeFile(
      writeFile(asleep, "/home/learner/state.json", `{"queue": {"length": 18}}`),
      "/home/learner/queue.yaml",
      QUEUE,
    ),
    "kubectl create configmap state --from-file=state.json",
    "kubectl apply -f queue.yaml",
    "kubectl expose pod queue --port=80",
  );
  expect(replicasOf(advance(world, { for: 60_000 }))).toBe("4");
});

test("a trigger that is not simulated is refused aloud", () => {
  const world = advance(worldWith(scaledObject(`  - {type: kafka, metadata: {topic: t}}`)), { for: 20_000 });
  const { stdout } = exec(world, "kubectl describe scaledobject worker");
  expect(stdout).toContain("not simulated: the scaler kafka");
  expect(replicasOf(world)).toBe("1");
});

test("a schedule wakes and ends a workload", () => {
  // The world boots at noon UTC.
  const cron = `  - {type: cron, metadata: {timezone: Etc/UTC, start: "2 12 * * *", end: "8 12 * * *", desiredReplicas: "4"}}`;
  const world = worldWith(scaledObject(cron));
  expect(replicasOf(advance(world, { for: 60_000 }))).toBe("0");
  expect(replicasOf(advance(world, { for: 200_000 }))).toBe("4");
  expect(replicasOf(advance(world, { for: 600_000 }))).toBe("0");
});

test("a polling interval of nothing does not keep the world busy", () => {
  const manifest = scaledObject(WORKLOAD).replace("pollingInterval: 10", "pollingInterval: 0");
  expect(replicasOf(advance(worldWith(manifest), { for: 5000 }))).toBe("0");
});

test("who pauses keeps the replicas, and who points at nothing is told", () => {
  const running = advance(worldWith(scaledObject(WORKLOAD)), { for: 5000 });
  const paused = advance(run(running, "kubectl annotate scaledobject worker autoscaling.keda.sh/paused=true"), {
    for: 12_000,
  });
  expect(exec(paused, "kubectl get hpa").stderr).toContain("No resources found");
  expect(exec(paused, "kubectl describe scaledobject worker").stdout).toContain("ScaledObject is paused");
  const lost = advance(worldWith(scaledObject(WORKLOAD).replace("Ref: {name: worker}", "Ref: {name: nobody}")), {
    for: 12_000,
  });
  const { stdout } = exec(lost, "kubectl describe scaledobject worker");
  expect(stdout).toContain("Target resource doesn't exist");
  expect(stdout).toContain("ScaledObject doesn't have correct scaleTargetRef specification");
});
