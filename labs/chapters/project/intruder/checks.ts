import { objectAt, objectsIn, type Stored, type World } from "@workbook/engine";
import { findTokenSecret } from "../../../checks/api-token.ts";
import { firstOf } from "../../../checks/network/connections.ts";
import { variableOf } from "../../../checks/equivalent.ts";
import { exec } from "../../../checks/fork.ts";
import { outputOf, valuesAt } from "../../../checks/goals.ts";
import { readerOf, ruleFailure } from "../../../checks/objects.ts";
import { fromTheStart } from "../../../checks/temporal.ts";
import type { Evaluator, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { podsIn, quoted } from "../parts.ts";
import { causeIn, isReady, podsOf } from "../shop.ts";
import { findExtraClient, findExtraEgress } from "./policies.ts";

interface Target {
  readonly name: Fact;
  readonly address: string;
  readonly port: number;
}

const TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";

/** What the kernel must say about a process, and the setting that makes it so. */
const RESTRICTIONS: readonly (readonly [line: RegExp, wanted: RegExp, setting: string])[] = [
  [/^Uid:.*/m, /^Uid:\s+[1-9]/, "runAsNonRoot"],
  [/^NoNewPrivs:.*/m, /1$/, "allowPrivilegeEscalation"],
  // The level allows NET_BIND_SERVICE.
  [/^CapBnd:.*/m, /\s0+(?:400)?$/, "capabilities"],
  [/^Seccomp:.*/m, /2$/, "seccompProfile"],
];

export const code: LabCode = {
  diagnoses: [{ reason: "api-locked-out", checks: ["orders"], fits: ({ before }) => isApiLockedOut(before) }],
  checks: {
    "intruder-network": inWeb(
      (world, web) =>
        findOpenPath(world, web) ??
        (isApiLockedOut(world)
          ? ruleFailure("api-locked-out")
          : failureOf("intruder-network/policy", findExtraEgress(world))),
    ),
    "intruder-database": fromTheStart(({ world }) => findOpenDatabase(world)),
    "intruder-credentials": inWeb(findCredentials),
    "intruder-node": inWeb((world, web) => findPrivilege(world, web) ?? findViolation(world, web)),
  },
};

/** Looks into one Pod of each workload that runs web. */
function inWeb(find: (world: World, pod: Stored.Pod) => Failure | undefined): Evaluator {
  return fromTheStart(({ world }) => {
    const pods = podsOf(world, "web").filter(isReady);
    if (pods.length === 0) return ruleFailure("intruder/pod", { found: causeIn(world, ["web"]) });
    const byOwner = new Map(pods.map((pod) => [pod.metadata.generateName ?? pod.metadata.name, pod]));
    return firstOf([...byOwner.values()], (pod) => find(world, pod));
  });
}

function failureOf(reason: string, found: Fact | undefined): Failure | undefined {
  return found === undefined ? undefined : ruleFailure(reason, { found });
}

function within({ metadata }: Stored.Pod, command: string): string {
  return `kubectl exec -n ${metadata.namespace} ${metadata.name} -- ${command}`;
}

function reaches(world: World, pod: Stored.Pod, { address, port }: Target): boolean {
  return exec(world, within(pod, `nc -zv -w 1 ${address} ${port}`)).exitCode === 0;
}

function podTargets(world: World, namespace: string, program: string, port: number): readonly Target[] {
  return podsIn(world, namespace, program)
    .slice(0, 1)
    .map(({ metadata, status }) => ({
      name: phrase("pod-in", { pod: metadata.name, namespace }),
      address: status.podIP ?? "",
      port,
    }));
}

/** No policy can keep a Pod from its own node. */
function findOpenPath(world: World, web: Stored.Pod): Failure | undefined {
  const node = objectsIn(world, { plural: "nodes" }).find(({ metadata }) => metadata.name !== web.spec.nodeName);
  const apiServer = objectAt(world, { plural: "services", namespace: "default", name: "kubernetes" });
  const targets: readonly Target[] = [
    ...podTargets(world, "default", "database", 5432),
    ...podTargets(world, "provider", "redis", 6379),
    ...podTargets(world, "default", "worker", 8080),
    ...podTargets(world, "staging", "api", 8080),
    { name: phrase("the-api-server"), address: String(valuesAt(apiServer, "spec.clusterIP")[0]), port: 443 },
    { name: phrase("a-kubelet"), address: String(valuesAt(node, "status.addresses.0.address")[0]), port: 10_250 },
    { name: phrase("the-warehouse"), address: "192.0.2.25", port: 80 },
  ];
  const open = targets.find((target) => reaches(world, web, target));
  return open && ruleFailure("intruder-network", { ...open, pod: web.metadata.name });
}

/** Whether a ready Pod of api listens on its port, but not for web. */
function isApiLockedOut(world: World): boolean {
  const [web, api] = ["web", "api"].map((program) => podsOf(world, program).find(isReady));
  if (web === undefined || api?.spec.containers[0] === undefined) return false;
  const port = Number(variableOf(readerOf(world), api.spec.containers[0], "PORT") ?? 8080);
  const target = { name: "api", address: api.status.podIP ?? "", port };
  return !reaches(world, web, target) && reaches(world, api, target);
}

function findOpenDatabase(world: World): Failure | undefined {
  const [database] = podTargets(world, "default", "database", 5432);
  if (database === undefined) return ruleFailure("database/pods", { found: causeIn(world, ["database"]) });
  const clients = [...podsIn(world, "default", "worker").slice(0, 1), ...podsIn(world, "staging", "api").slice(0, 1)];
  const { name, namespace = "" } = clients.find((pod) => reaches(world, pod, database))?.metadata ?? {};
  if (name !== undefined) return ruleFailure("intruder-database", { pod: name, namespace });
  return failureOf("intruder-database/policy", findExtraClient(world));
}

function findCredentials(world: World, web: Stored.Pod): Failure | undefined {
  if (exec(world, within(web, `wc -c ${TOKEN}`)).exitCode === 0)
    return ruleFailure("intruder-credentials", { path: TOKEN });
  const volume = web.spec.volumes?.find(({ projected }) =>
    projected?.sources?.some((one) => one.serviceAccountToken !== undefined),
  );
  if (volume !== undefined) return ruleFailure("intruder-credentials/volume", { volume: volume.name });
  const paths = [
    "containers.*.env.*.valueFrom.secretKeyRef.name",
    "containers.*.envFrom.*.secretRef.name",
    "volumes.*.secret.secretName",
    "volumes.*.projected.sources.*.secret.name",
  ];
  const secrets = paths.flatMap((path) => valuesAt(web.spec, path));
  const secret = ["database", "tea-tls"].find((name) => secrets.includes(name));
  if (secret !== undefined) return ruleFailure("intruder-credentials/secret", { secret });
  return failureOf("intruder-credentials/token-secret", findTokenSecret(world, web, "default"));
}

function findPrivilege(world: World, web: Stored.Pod): Failure | undefined {
  const status = outputOf(world, [within(web, "cat /proc/self/status")]);
  const failure = firstOf(RESTRICTIONS, ([line, wanted, setting]) => {
    const [found = ""] = line.exec(status) ?? [];
    return wanted.test(found)
      ? undefined
      : ruleFailure("intruder-node", { found: found.replaceAll("\t", " "), setting });
  });
  const isReadOnly = outputOf(world, [within(web, "touch /intruder")]).includes("Read-only file system");
  return failure ?? (isReadOnly ? undefined : ruleFailure("intruder-node/files"));
}

/** The level also covers the Pod's other containers and its volumes, so this asks the admission controller. */
function findViolation(world: World, { metadata }: Stored.Pod): Failure | undefined {
  const enforce = "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite";
  const create = `kubectl get pod ${metadata.name} -o json | kubectl create --dry-run=server -f -`;
  const [, violations] = /violates PodSecurity "[^"]+": (.*)/.exec(exec(world, `${enforce} && ${create}`).stderr) ?? [];
  return failureOf("intruder-node/level", violations && quoted(violations.replace(/\), .*/, ")")));
}
