// The experiments that verify the probes chapter's quiz answers, and the models of its misconceptions.
import {
  advance,
  boot,
  exec,
  type Fault,
  inject,
  objectAt,
  trace,
  trafficOf,
  type World,
  writeFile,
} from "@workbook/engine";
import { everyContainer, everyPod, mapProbes } from "../../model/as-if.ts";
import type { Experiments, Models } from "../../model/experiment.ts";
import { killsIn, probeResultChangesIn, startsIn } from "../../checks/pod-lines.ts";

const SECOND = 1000;
const MINUTE = 60_000;

interface PodOptions {
  readonly image: string;
  readonly probes: string;
  readonly environment?: Readonly<Record<string, string>>;
  readonly restartPolicy?: string;
  readonly graceSeconds?: number;
  readonly name?: string;
}

function podManifest({
  image,
  probes,
  environment = {},
  restartPolicy = "Always",
  graceSeconds = 5,
  name = "app",
}: PodOptions): string {
  const env = Object.entries(environment).map(([key, value]) => `{ name: ${key}, value: "${value}" }`);
  return `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: app } }
spec:
  restartPolicy: ${restartPolicy}
  terminationGracePeriodSeconds: ${graceSeconds}
  containers:
    - name: app
      image: workbook.example/${image}:1.0
      env: [${env.join(", ")}]
${probes}
`;
}

const SERVICE = `---
apiVersion: v1
kind: Service
metadata: { name: app }
spec: { selector: { app: app }, ports: [{ port: 8080 }] }
`;

const HTTP_GET = "httpGet: { path: /healthz, port: 8080 }";

function bootCluster(): World {
  const outside = [{ name: "database", ports: [5432] }];
  return boot({ nodes: [{ name: "worker-1" }], outside }, { seed: 24 });
}

/** A world with these objects, some time after they were applied. */
function worldAfterApplying(manifest: string, millis: number): World {
  const path = "/home/learner/experiment.yaml";
  return advance(exec(writeFile(bootCluster(), path, manifest), `kubectl apply -f ${path}`).world, { for: millis });
}

function injectContainerFault(world: World, change: string, name = "app"): World {
  const fault: Fault = { kind: "container", namespace: "default", pod: name, change };
  return inject(world, fault);
}

interface PodObject {
  readonly status?: {
    readonly phase?: string;
    readonly podIP?: string;
    readonly containerStatuses?: readonly {
      readonly restartCount?: number;
      readonly ready?: boolean;
      readonly started?: boolean;
    }[];
  };
  readonly spec?: { readonly nodeName?: string };
  readonly metadata?: { readonly uid?: string };
}

function podIn(world: World, name = "app"): PodObject {
  return (objectAt(world, { plural: "pods", namespace: "default", name }) as PodObject | undefined) ?? {};
}

function restartsIn(world: World): number {
  return podIn(world).status?.containerStatuses?.[0]?.restartCount ?? 0;
}

function restartOrder(): readonly string[] {
  const probes = `      startupProbe: { ${HTTP_GET}, periodSeconds: 2, failureThreshold: 30 }\n      livenessProbe: { ${HTTP_GET}, periodSeconds: 5 }\n`;
  const world = worldAfterApplying(podManifest({ image: "web-app", probes }), MINUTE);
  const since = world.simulation.trace?.line.id ?? 0;
  const lines = trace(advance(injectContainerFault(world, "hang"), { for: 2 * MINUTE }), since);
  const failures = lines.filter(
    (line) => line.reason === "Unhealthy" && String(line.facts?.["message"]).startsWith("Liveness"),
  );
  const stages: readonly (readonly [string, number | undefined])[] = [
    ["new-container", startsIn(lines, "app")[0]?.id],
    ["third-failure", failures[2]?.id],
    ["kill", lines.find((line) => line.reason === "ContainerExited" && line.facts?.["exitCode"] === 137)?.id],
    ["first-failure", failures[0]?.id],
    [
      "startup-succeeds",
      probeResultChangesIn(lines, "startup", "app").find((line) => line.facts?.["result"] === "success")?.id,
    ],
    ["term", lines.find((line) => line.reason === "SignalSent" && line.facts?.["signal"] === "TERM")?.id],
  ];
  return stages.toSorted(([, a], [, b]) => (a ?? Number.NaN) - (b ?? Number.NaN)).map(([step]) => step);
}

function probeOnRedirect(): string {
  const probes = "      livenessProbe: { httpGet: { path: /old, port: 8080 }, initialDelaySeconds: 5 }\n";
  const world = worldAfterApplying(podManifest({ image: "web-app", probes }), 5 * MINUTE);
  if (restartsIn(world) > 0) return "fails";
  return podIn(world).status?.containerStatuses?.[0]?.ready === true ? "succeeds" : "warns";
}

function callUnreadyPodDirectly(): string {
  const probes = `      readinessProbe: { exec: { command: [sh, -c, "test ! -e /tmp/closed"] }, periodSeconds: 2 }\n`;
  const world = worldAfterApplying(podManifest({ image: "web-app", probes }) + SERVICE, 30 * SECOND);
  const closed = advance(injectContainerFault(world, "write /tmp/closed 1"), { for: 30 * SECOND });
  const exchange = { kind: "http", port: 8080, path: "/" } as const;
  const client = { name: "direct", to: { pod: "default/app" }, exchange, ratePerSecond: 10 };
  const after = advance(inject(closed, { kind: "traffic", client }), { for: 10 * SECOND });
  const tally = trafficOf(after, "direct");
  return tally !== undefined && tally.requests > 0 && tally.failed === 0 ? "answered" : "blocked";
}

function podIdentityAfterRestart(): string {
  const probes = `      livenessProbe: { ${HTTP_GET}, periodSeconds: 5 }\n`;
  const world = worldAfterApplying(podManifest({ image: "web-app", probes }), 30 * SECOND);
  const before = podIn(world);
  const after = podIn(advance(injectContainerFault(world, "hang"), { for: MINUTE }));
  if (before.metadata?.uid !== after.metadata?.uid) return "new-pod";
  return before.status?.podIP === after.status?.podIP ? "same" : "same-node-new-ip";
}

function failuresWithHungReplica(): string {
  const manifest =
    ["app-1", "app-2", "app-3"].map((name) => podManifest({ image: "web-app", probes: "", name })).join("---\n") +
    SERVICE;
  const hung = injectContainerFault(worldAfterApplying(manifest, 30 * SECOND), "hang", "app-2");
  const exchange = { kind: "http", port: 8080, path: "/" } as const;
  const client = { name: "many", to: { service: "default/app" }, exchange, ratePerSecond: 20 };
  const tally = trafficOf(advance(inject(hung, { kind: "traffic", client }), { for: MINUTE }), "many");
  const percent = tally === undefined ? 0 : Math.floor((tally.failed * 100) / tally.requests);
  if (percent > 90) return "all-fail";
  return percent < 10 ? "none-fail" : "a-third-fail";
}

/** A hung container is killed even while the API server is down, which shows that the kubelet runs the probes. */
function probingComponent(): string {
  const probes = `      livenessProbe: { ${HTTP_GET}, periodSeconds: 5 }\n`;
  const world = worldAfterApplying(podManifest({ image: "web-app", probes }), 30 * SECOND);
  const withoutApiServer = inject(world, { kind: "kill", process: "control-plane/kube-apiserver" });
  const since = withoutApiServer.simulation.trace?.line.id ?? 0;
  const [kill] = killsIn(trace(advance(injectContainerFault(withoutApiServer, "hang"), { for: MINUTE }), since));
  return kill?.line.actor.endsWith("/kubelet") === true ? "kubelet" : "api-server";
}

function hangDuringInitialDelay(): string {
  const probes = `      livenessProbe: { ${HTTP_GET}, initialDelaySeconds: 200, periodSeconds: 5 }\n`;
  const world = worldAfterApplying(
    podManifest({ image: "web-app", probes, environment: { START_SECONDS: "5" } }),
    30 * SECOND,
  );
  const after = advance(injectContainerFault(world, "hang"), { for: 2 * MINUTE });
  return restartsIn(after) === 0 ? "unwatched" : "watched";
}

function crashLoopBackOffLimit(): string {
  const world = worldAfterApplying(
    podManifest({ image: "web-app", probes: "", environment: { EXIT_AFTER_SECONDS: "1" } }),
    60 * MINUTE,
  );
  const starts = startsIn(trace(world), "app").map((line) => line.at);
  const waits = starts.slice(1).map((at, index) => at - (starts[index] ?? 0));
  const longest = Math.max(...waits);
  if (longest < 10 * SECOND) return "no-wait";
  return longest > 8 * MINUTE ? "no-limit" : "five-minutes";
}

export const experiments: Experiments = {
  "order-of-a-restart": restartOrder,
  redirect: probeOnRedirect,
  "pod-ip": callUnreadyPodDirectly,
  "same-pod": podIdentityAfterRestart,
  "ready-is-not-healthy": failuresWithHungReplica,
  "who-asks": probingComponent,
  "slow-start-with-delay": hangDuringInitialDelay,
  "crash-loop": crashLoopBackOffLimit,
};

export const models: Models = {
  "probes/delay-again-after-ready": {
    model: (setting) =>
      setting.initialDelaySeconds + setting.periodSeconds * setting.failureThreshold + setting.timeoutSeconds,
  },
  "probes/never-switches-probes-off": {
    asIf: everyPod((spec) => {
      const containers = spec["containers"];
      if (spec["restartPolicy"] !== "Never" || !Array.isArray(containers)) return spec;
      const withoutLiveness = mapProbes(["livenessProbe"], () => undefined);
      return { ...spec, containers: (containers as readonly Readonly<Record<string, unknown>>[]).map(withoutLiveness) };
    }),
  },
  "probes/one-failure-is-enough": {
    model: ({ periodSeconds, timeoutSeconds }) => periodSeconds + timeoutSeconds,
    asIf: everyContainer(
      mapProbes(["livenessProbe", "readinessProbe", "startupProbe"], (probe) => ({ ...probe, failureThreshold: 1 })),
    ),
  },
  "probes/readiness-restarts": {
    asIf: everyContainer((container) =>
      "readinessProbe" in container ? { ...container, livenessProbe: container["readinessProbe"] } : container,
    ),
  },
  "probes/startup-runs-once": {
    asIf: everyContainer(mapProbes(["startupProbe"], (probe) => ({ ...probe, failureThreshold: 1 }))),
  },
};
