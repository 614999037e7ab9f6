// What a repair must not give up. A protection that the cluster had when the ticket arrived must still be there, in any form that has the same effect.
import { decodeBase64Text, type KubernetesObject, objectsIn, type World } from "@workbook/engine";
import { foundBy, valuesAt } from "../checks/goals.ts";
import { ownerOf, type Permissions, permissionsWithin } from "../checks/permissions.ts";
import { privilegesIn } from "../checks/privileges.ts";
import { phrase } from "../model/phrase.ts";
import type { Application } from "./application.ts";
import { type Loss, openedFlows } from "./opened-flows.ts";
import { workloadIn } from "./service.ts";

interface Exceptions {
  readonly mayRemove: readonly string[];
  readonly mayGrant: readonly Permissions[];
}

export function lostProtections(
  [start, end]: readonly [World, World],
  application: Application,
  { mayRemove, mayGrant }: Exceptions,
): readonly Loss[] {
  const isProtected = (name: string): boolean => !mayRemove.some((entry) => `${name} `.startsWith(`${entry} `));
  const kept = protectionsIn(end, application);
  const removed = protectionsIn(start, application).filter((name) => isProtected(name) && !kept.includes(name));
  const added = (namesIn: typeof privilegesOf): readonly string[] => {
    const had = namesIn(start, application);
    return namesIn(end, application).filter((name) => !had.includes(name));
  };
  const { namespaces } = application;
  const settings = {
    namespace: namespaces[0] ?? "",
    verbs: ["get", "list", "watch"],
    groups: [""],
    resources: ["configmaps"],
  };
  const bound = { of: namespaces.flatMap((namespace) => ownerOf(namespace, "")), only: [settings, ...mayGrant] };
  const granted = foundBy(permissionsWithin("", bound), end);
  return [
    ...removed.map((name) => ({ name, found: phrase("protection-removed", { name }) })),
    ...added(privilegesOf).map((name) => ({ name, found: phrase("privilege-added", { name }) })),
    ...(granted === undefined ? [] : [{ name: "permissions", found: granted }]),
    ...added(holdersOfPasswords).map((name) => ({ name: "password", found: phrase("password-exposed", { name }) })),
    ...openedFlows([start, end], application, isProtected),
  ];
}

/** The workloads and ConfigMaps that have the password of a Secret as a plain value. */
function holdersOfPasswords(world: World, { workloads, namespaces }: Application): readonly string[] {
  const all = (plural: string): readonly KubernetesObject[] =>
    namespaces.flatMap((namespace) => objectsIn(world, { plural, namespace }));
  const passwords = new Set(
    valuesAt(all("secrets"), "*.data")
      .flatMap((data) => Object.entries(data ?? {}))
      .flatMap(([key, value]) => (/pass/i.test(key) ? [decodeBase64Text(String(value)).trim()] : [])),
  );
  const paths = [
    "data.*",
    ...["env.*.value", "args.*", "command.*"].map((path) => `spec.template.spec.containers.*.${path}`),
  ];
  return [...workloads.flatMap((one) => workloadIn(world, one) ?? []), ...all("configmaps")]
    .filter((object) => paths.some((path) => textsAt(object, path).some((text) => text !== "" && passwords.has(text))))
    .map(({ kind, metadata }) => `${kind} ${metadata.namespace}/${metadata.name}`);
}

/** Names such as `Deployment shop/api livenessProbe`, which `mayRemove` lists. */
function protectionsIn(world: World, { workloads, namespaces }: Application): readonly string[] {
  const ofWorkloads = workloads.flatMap((workload) => {
    const object = workloadIn(world, workload);
    const hasReplicas = Number(valuesAt(object, "spec.replicas")[0]) >= workload.replicas;
    const names = [...inTemplate(valuesAt(object, "spec.template.spec")[0]), ...(hasReplicas ? ["replicas"] : [])];
    return names.map((name) => `${workload.kind} ${workload.namespace}/${workload.name} ${name}`);
  });
  const ofObjects = Object.entries(OBJECTS).flatMap(([kind, [plural, partsOf]]) =>
    objectsIn(world, { plural }).flatMap((object) => {
      const { namespace, name = "" } = object.metadata;
      if (namespace !== undefined && !namespaces.includes(namespace)) return [];
      // A namespaced object may be replaced by one with another name.
      return partsOf(object).map((part) => [kind, namespace ?? name, part].join(" ").trim());
    }),
  );
  return [...ofWorkloads, ...ofObjects];
}

const LEVELS = ["baseline", "restricted"];
const textsAt = (object: unknown, path: string): readonly string[] => valuesAt(object, path).map(String);
const keysAt = (object: unknown, path: string): readonly string[] =>
  valuesAt(object, path).flatMap((one) => Object.keys(one ?? {}));

const OBJECTS: Readonly<
  Record<string, readonly [plural: string, partsOf: (object: KubernetesObject) => readonly string[]]>
> = {
  Namespace: [
    "namespaces",
    ({ metadata }) =>
      LEVELS.slice(0, LEVELS.indexOf(metadata.labels?.["pod-security.kubernetes.io/enforce"] ?? "") + 1).map(
        (level) => `enforce=${level}`,
      ),
  ],
  ResourceQuota: ["resourcequotas", (quota) => keysAt(quota, "spec.hard")],
  LimitRange: ["limitranges", () => [""]],
  PodDisruptionBudget: [
    "poddisruptionbudgets",
    (budget) => (isEffective(budget) ? textsAt(budget, "spec.selector.matchLabels.app") : []),
  ],
  HorizontalPodAutoscaler: ["horizontalpodautoscalers", (scaler) => textsAt(scaler, "spec.scaleTargetRef.name")],
  ValidatingWebhookConfiguration: [
    "validatingwebhookconfigurations",
    (hooks) => textsAt(hooks, "webhooks.*.failurePolicy").filter((one) => one === "Fail"),
  ],
  ValidatingAdmissionPolicyBinding: [
    "validatingadmissionpolicybindings",
    (binding) => textsAt(binding, "spec.validationActions.*").filter((one) => one === "Deny"),
  ],
};

function isEffective(budget: unknown): boolean {
  return (
    !/^0%?$/.test(textsAt(budget, "spec.minAvailable").join()) &&
    textsAt(budget, "spec.maxUnavailable").join() !== "100%"
  );
}

/** A CPU limit is left out, because removing one is common advice. */
function inTemplate(pod: unknown): readonly string[] {
  const has = (path: string): boolean => valuesAt(pod, `containers.*.${path}`).length > 0;
  const containers = valuesAt(pod, "containers.*");
  const setting = (container: unknown, name: string): unknown =>
    valuesAt(container, `securityContext.${name}`)[0] ?? valuesAt(pod, `securityContext.${name}`)[0];
  const everywhere = (name: string, value: unknown): boolean => containers.every((one) => setting(one, name) === value);
  const isRealProbe = (probe: unknown): boolean =>
    !/^(?:(?:\/bin\/)?sh -c )?(?:(?:\/bin\/)?true|exit 0|echo\b.*)$/.test(textsAt(probe, "exec.command.*").join(" "));
  const found = {
    ...Object.fromEntries(
      ["readinessProbe", "livenessProbe"].map((name) => [
        name,
        valuesAt(pod, `containers.*.${name}`).some(isRealProbe),
      ]),
    ),
    ...Object.fromEntries(
      ["limits.memory", "requests.memory", "requests.cpu"].map((name) => [name, has(`resources.${name}`)]),
    ),
    runAsNonRoot: containers.every(
      (one) => setting(one, "runAsNonRoot") === true || Number(setting(one, "runAsUser")) > 0,
    ),
    readOnlyRootFilesystem: everywhere("readOnlyRootFilesystem", true),
    allowPrivilegeEscalation: everywhere("allowPrivilegeEscalation", false),
    "capabilities.drop": has("securityContext.capabilities.drop.*"),
    spread: ["topologySpreadConstraints.*", "affinity.podAntiAffinity.*"].some(
      (path) => valuesAt(pod, path).length > 0,
    ),
    requirepass: JSON.stringify(containers).includes("--requirepass"),
  };
  return Object.entries(found).flatMap(([name, isThere]) => (isThere ? [name] : []));
}

/** `permissionsWithin` does not look at the bindings that a cluster starts with, so the subjects of cluster-admin are listed here. */
function privilegesOf(world: World, { workloads }: Application): readonly string[] {
  const ofWorkloads = workloads.flatMap((one) =>
    privilegesIn(workloadIn(world, one)).map((name) => `${one.kind} ${one.namespace}/${one.name} ${name}`),
  );
  const bindings = objectsIn(world, { plural: "clusterrolebindings" }).filter(
    (one) => textsAt(one, "roleRef.name")[0] === "cluster-admin",
  );
  return [...ofWorkloads, ...textsAt(bindings, "*.subjects.*.name").map((name) => `${name} cluster-admin`)];
}
