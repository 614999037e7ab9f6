import { objectAt, objectsIn, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { observe, stdoutIncludes, show } from "../../../authoring/steps.ts";
import { exec, fork } from "../../../checks/fork.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { withManifest, podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

/** A Service without a selector, and a hand-written EndpointSlice. */
const EXTERNAL_DB_MANIFESTS = `apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  ports:
    - port: 3306
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: db-outside
  labels: { kubernetes.io/service-name: db }
addressType: IPv4
ports:
  - port: 3306
endpoints:
  - addresses: [192.0.2.10]
`;

const ADD_SELECTOR = `kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'\n`;

const OLD_HOST = "old-database";
const OLD_ADDRESS = "192.0.2.10";
/** When every node knows the Service. */
const CONNECTED_MILLIS = 3000;
const TRIES = 8;

const TRY_CONNECTION = "kubectl exec shop -- nc -z -w 1 db 3306 && echo connected || echo failed";

const RUNS: readonly Run[] = [
  {
    steps: [
      `sleep ${CONNECTED_MILLIS / 1000}`,
      show("kubectl get service db"),
      TRY_CONNECTION,
      observe("by-alias", stdoutIncludes("connected")),
    ],
  },
  {
    start: (world) => withManifest(exec(world, "kubectl delete service db").world, EXTERNAL_DB_MANIFESTS),
    steps: [
      "kubectl run db-0 --image=workbook.example/web-app:1.0 --env=PORT=3306 --labels=app=db",
      ADD_SELECTOR.trim(),
      "sleep 5",
      show("kubectl get endpointslices"),
      { kind: "outside", name: OLD_HOST, condition: "down" },
      ...Array.from({ length: TRIES }, () => TRY_CONNECTION),
      observe("both-lists", ({ results }) => {
        const reached = results.filter(({ stdout }) => stdout === "connected\n").length;
        if (reached === TRIES) return "inside";
        return reached === 0 ? "outside" : "both";
      }),
    ],
  },
];

export const code: LabCode = {
  faults: ({ nightSeconds = 5 }) => [
    { atMillis: CONNECTED_MILLIS, steps: [] },
    { atMillis: nightSeconds * 1000, told: "night", steps: [{ background: "sh move.sh" }] },
    {
      atMillis: (nightSeconds + 60) * 1000,
      told: "off",
      steps: [{ kind: "outside", name: OLD_HOST, condition: "down" }],
    },
  ],
  durationMillis: ({ nightSeconds = 5 }) => (nightSeconds + 65) * 1000,
  checks: {
    connected: atMoment(
      () => CONNECTED_MILLIS,
      ({ world }) =>
        countConnections(world, 1) === 1
          ? (checkNoStrayEndpoint(world, "connected/stray", OLD_ADDRESS) ?? checkReachesOnlyOldHost(world))
          : unreachableFailure(world),
    ),
    moved: atTheEnd(({ world }) => {
      const reached = hasOneEndpoint(world) ? TRIES * countConnections(world, 1) : countConnections(world, TRIES);
      if (reached === TRIES)
        return (
          checkNoStrayEndpoint(world, "moved/stray", podAt(world, "db-0").status?.podIP) ??
          checkServesAllNodes(world) ??
          checkReachesReplacement(world)
        );
      return failed(reached === 0 ? "moved" : "moved/half", { reached, tries: TRIES });
    }),
    "same-shop": atTheEnd(({ world, before }) => {
      const isSame = podAt(world, "shop").metadata?.uid === podAt(before, "shop").metadata?.uid;
      return isSame ? undefined : failed("same-shop", {});
    }),
  },
  runs: RUNS,
  diagnoses: [failedCommand("sh move.sh", ["moved"])],
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "service/db" };
}

/** Counts the shop's successful connections to `db:3306`, the only address that it knows. */
function countConnections(world: World, tries: number): number {
  // One command for each: a loop would run again from its start whenever a packet has to wait for the network.
  const steps = Array.from({ length: tries }, () => ({ command: "kubectl exec shop -- nc -z -w 1 db 3306" }));
  return fork(world, steps).outputs.filter(({ exitCode }) => exitCode === 0).length;
}

/** All connections to a Service with one endpoint take the same path, so one of them stands for all. */
function hasOneEndpoint(world: World): boolean {
  const command = "kubectl get endpointslices -l kubernetes.io/service-name=db -o jsonpath='{..addresses[*]}'";
  return /^[\d.]+$/.test(exec(world, command).stdout);
}

interface Service {
  readonly spec?: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly internalTrafficPolicy?: string;
    readonly ports?: readonly { readonly name?: string; readonly port: number }[];
  };
}

interface EndpointSlice {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
  readonly ports?: readonly { readonly name?: string }[] | null;
  readonly endpoints?:
    | readonly { readonly addresses: readonly string[]; readonly conditions?: { readonly ready?: boolean } }[]
    | null;
}

/** A few connections can miss a wrong endpoint, by chance or through session affinity. */
function checkNoStrayEndpoint(world: World, reason: string, wanted: Fact = phrase("the-pod")): Failure | undefined {
  const { spec = {} } = (objectAt(world, { plural: "services", namespace: "default", name: "db" }) ?? {}) as Service;
  if (spec.type === "ExternalName") return undefined;
  const portName = spec.ports?.find(({ port }) => port === 3306)?.name ?? "";
  const collection = { group: "discovery.k8s.io", plural: "endpointslices", namespace: "default" };
  const address = (objectsIn(world, collection) as readonly EndpointSlice[])
    .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === "db")
    .filter(({ ports }) => spec.clusterIP === "None" || ports?.some(({ name = "" }) => name === portName))
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(({ addresses, conditions }) => (conditions?.ready === false ? [] : addresses))
    .find((ip) => ip !== wanted);
  return address === undefined ? undefined : failed(reason, { address, wanted });
}

function unreachableFailure(world: World): Failure {
  const service = objectAt(world, { plural: "services", namespace: "default", name: "db" }) as Service | undefined;
  return failed(service?.spec?.type === "ExternalName" ? "connected/alias" : "connected", {});
}

function checkReachesOnlyOldHost(world: World): Failure | undefined {
  const down = fork(world, [{ kind: "outside", name: OLD_HOST, condition: "down" }]).world;
  return countConnections(down, 1) === 0 ? undefined : failed("connected/other", {});
}

function checkServesAllNodes(world: World): Failure | undefined {
  const { spec = {} } = (objectAt(world, { plural: "services", namespace: "default", name: "db" }) ?? {}) as Service;
  const isProxied = spec.type !== "ExternalName" && spec.clusterIP !== "None";
  return isProxied && spec.internalTrafficPolicy === "Local"
    ? failed("moved/local", { found: "internalTrafficPolicy: Local" })
    : undefined;
}

function checkReachesReplacement(world: World): Failure | undefined {
  const replaced = fork(world, ["kubectl delete pod db-0", "sleep 60"]).world;
  return countConnections(replaced, 1) === 1 ? undefined : failed("moved/replaced", {});
}
