// Finds the protections that a repair gave up. Each one that the cluster had when the ticket arrived must still be
// there, in any form with the same effect.
import { decodeBase64Text, type KubernetesObject, objectsIn, type World } from "@workbook/engine";
import { evaluateCondition, valuesAt } from "../../checks/goals.ts";
import { namespaceOwnerSubjects, permissionsWithin } from "../../checks/permissions.ts";
import type { Permissions } from "../../model/permissions.ts";
import { privilegesIn } from "../../checks/privileges.ts";
import { phrase } from "../../model/phrase.ts";
import type { Application } from "./application.ts";
import { type LostProtection, openedFlows } from "./opened-flows.ts";
import { workloadIn } from "./workloads.ts";

interface Exceptions {
  readonly mayRemove: readonly string[];
  readonly mayGrant: readonly Permissions[];
  /** The permissions that a refusal names first. */
  readonly examples?: readonly Permissions[];
}

/** Of the many permissions in a broad role, these show best why it is dangerous. */
export const DANGEROUS_PERMISSIONS: readonly Permissions[] = [
  { verbs: ["get", "list"], groups: [""], resources: ["secrets"] },
  { verbs: ["create"], groups: [""], resources: ["pods", "pods/exec"] },
  { verbs: ["get", "list"], groups: [""], resources: ["pods/log"] },
];

export function lostProtections(
  [start, end]: readonly [World, World],
  application: Application,
  { mayRemove, mayGrant, examples }: Exceptions,
): readonly LostProtection[] {
  const isProtected = (name: string): boolean => !mayRemove.some((entry) => `${name} `.startsWith(`${entry} `));
  const remaining = protectionsIn(end, application);
  const removed = protectionsIn(start, application).filter((name) => isProtected(name) && !remaining.includes(name));
  const addedNames = (namesIn: typeof privilegesOf): readonly string[] => {
    const previous = namesIn(start, application);
    return namesIn(end, application).filter((name) => !previous.includes(name));
  };
  const { namespaces } = application;
  const readConfigMaps = {
    namespace: namespaces[0] ?? "",
    verbs: ["get", "list", "watch"],
    groups: [""],
    resources: ["configmaps"],
  };
  const permissionLimit = {
    of: namespaces.flatMap((namespace) => namespaceOwnerSubjects(namespace, "")),
    only: [readConfigMaps, ...mayGrant],
  };
  const granted = evaluateCondition(permissionsWithin("", permissionLimit, examples), end);
  return [
    ...removed.map((name) => ({ name, found: phrase("protection-removed", { name }) })),
    ...addedNames(privilegesOf).map((name) => ({ name, found: phrase("privilege-added", { name }) })),
    ...(granted === undefined ? [] : [{ name: "permissions", found: granted }]),
    ...addedNames(holdersOfPasswords).map((name) => ({
      name: "password",
      found: phrase("password-exposed", { name }),
    })),
    ...openedFlows([start, end], application, isProtected),
  ];
}

/** The workloads and ConfigMaps that have the password of a Secret as a plain value. */
function holdersOfPasswords(world: World, { workloads, namespaces }: Application): readonly string[] {
  const objectsOf = (plural: string): readonly KubernetesObject[] =>
    namespaces.flatMap((namespace) => objectsIn(world, { plural, namespace }));
  const passwords = new Set(
    valuesAt(objectsOf("secrets"), "*.data")
      .flatMap((data) => Object.entries(data ?? {}))
      .flatMap(([key, value]) => (/pass/i.test(key) ? [decodeBase64Text(String(value)).trim()] : [])),
  );
  const paths = [
    "data.*",
    ...["env.*.value", "args.*", "command.*"].flatMap((path) =>
      ["spec", "spec.jobTemplate.spec"].map((spec) => `${spec}.template.spec.containers.*.${path}`),
    ),
  ];
  return [
    ...workloads.flatMap((workload) => workloadIn(world, workload) ?? []),
    ...["cronjobs", "configmaps"].flatMap(objectsOf),
  ]
    .filter((object) => paths.some((path) => textsAt(object, path).some((text) => text !== "" && passwords.has(text))))
    .map(({ kind, metadata }) => `${kind} ${metadata.namespace}/${metadata.name}`);
}

/** Names such as `Deployment shop/api livenessProbe`, which `mayRemove` lists. */
function protectionsIn(world: World, { workloads, namespaces }: Application): readonly string[] {
  const ofWorkloads = workloads.flatMap((workload) => {
    const object = workloadIn(world, workload);
    const hasReplicas = Number(valuesAt(object, "spec.replicas")[0]) >= workload.replicas;
    const names = [
      ...protectionsInPodSpec(valuesAt(object, "spec.template.spec")[0]),
      ...(hasReplicas ? ["replicas"] : []),
    ];
    return names.map((name) => `${workload.kind} ${workload.namespace}/${workload.name} ${name}`);
  });
  const ofObjects = Object.entries(PROTECTIVE_KINDS).flatMap(([kind, [plural, partsOf]]) =>
    objectsIn(world, { plural }).flatMap((object) => {
      const { namespace, name } = object.metadata;
      if (namespace !== undefined && !namespaces.includes(namespace)) return [];
      // A namespaced object may be replaced by one with another name.
      return partsOf(object).map((part) => [kind, namespace ?? name, part].join(" ").trim());
    }),
  );
  return [...ofWorkloads, ...ofObjects];
}

const POD_SECURITY_LEVELS = ["baseline", "restricted"];
const textsAt = (object: unknown, path: string): readonly string[] => valuesAt(object, path).map(String);
const keysAt = (object: unknown, path: string): readonly string[] =>
  valuesAt(object, path).flatMap((value) => Object.keys(value ?? {}));

/** For each kind, its plural and a function that names the protections that an object provides. */
const PROTECTIVE_KINDS: Readonly<
  Record<string, readonly [plural: string, partsOf: (object: KubernetesObject) => readonly string[]]>
> = {
  Namespace: [
    "namespaces",
    ({ metadata }) =>
      POD_SECURITY_LEVELS.slice(
        0,
        POD_SECURITY_LEVELS.indexOf(metadata.labels?.["pod-security.kubernetes.io/enforce"] ?? "") + 1,
      ).map((level) => `enforce=${level}`),
  ],
  CronJob: [
    "cronjobs",
    (cronJob) => [
      ...protectionsInPodSpec(valuesAt(cronJob, "spec.jobTemplate.spec.template.spec")[0]),
      ...(textsAt(cronJob, "spec.concurrencyPolicy").includes("Allow") ? [] : ["concurrencyPolicy"]),
    ],
  ],
  ResourceQuota: ["resourcequotas", (quota) => keysAt(quota, "spec.hard")],
  LimitRange: ["limitranges", () => [""]],
  PodDisruptionBudget: [
    "poddisruptionbudgets",
    (budget) => (isEffectiveBudget(budget) ? textsAt(budget, "spec.selector.matchLabels.app") : []),
  ],
  HorizontalPodAutoscaler: ["horizontalpodautoscalers", (scaler) => textsAt(scaler, "spec.scaleTargetRef.name")],
  ValidatingWebhookConfiguration: [
    "validatingwebhookconfigurations",
    (hooks) => textsAt(hooks, "webhooks.*.failurePolicy").filter((policy) => policy === "Fail"),
  ],
  ValidatingAdmissionPolicyBinding: [
    "validatingadmissionpolicybindings",
    (binding) => textsAt(binding, "spec.validationActions.*").filter((action) => action === "Deny"),
  ],
};

function isEffectiveBudget(budget: unknown): boolean {
  return (
    !/^0%?$/.test(textsAt(budget, "spec.minAvailable").join()) &&
    textsAt(budget, "spec.maxUnavailable").join() !== "100%"
  );
}

/** A CPU limit is left out, because removing one is common advice. */
function protectionsInPodSpec(pod: unknown): readonly string[] {
  const has = (path: string): boolean => valuesAt(pod, `containers.*.${path}`).length > 0;
  const containers = valuesAt(pod, "containers.*");
  const setting = (container: unknown, name: string): unknown =>
    valuesAt(container, `securityContext.${name}`)[0] ?? valuesAt(pod, `securityContext.${name}`)[0];
  const allContainersHave = (name: string, value: unknown): boolean =>
    containers.every((container) => setting(container, name) === value);
  // A probe that only runs `true`, `exit 0` or `echo` cannot fail.
  const isRealProbe = (probe: unknown): boolean =>
    !/^(?:(?:\/bin\/)?sh -c )?(?:(?:\/bin\/)?true|exit 0|echo\b.*)$/.test(textsAt(probe, "exec.command.*").join(" "));
  const protections = {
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
      (container) => setting(container, "runAsNonRoot") === true || Number(setting(container, "runAsUser")) > 0,
    ),
    readOnlyRootFilesystem: allContainersHave("readOnlyRootFilesystem", true),
    allowPrivilegeEscalation: allContainersHave("allowPrivilegeEscalation", false),
    "capabilities.drop": has("securityContext.capabilities.drop.*"),
    spread: ["topologySpreadConstraints.*", "affinity.podAntiAffinity.*"].some(
      (path) => valuesAt(pod, path).length > 0,
    ),
    requirepass: JSON.stringify(containers).includes("--requirepass"),
  };
  return Object.entries(protections).flatMap(([name, isPresent]) => (isPresent ? [name] : []));
}

/** `permissionsWithin` does not look at the bindings that a cluster starts with, so the subjects of cluster-admin are listed here. */
function privilegesOf(world: World, { workloads, cronJobs }: Application): readonly string[] {
  const ofWorkloads = [...workloads, ...cronJobs].flatMap((workload) =>
    privilegesIn(workloadIn(world, workload)).map(
      (name) => `${workload.kind} ${workload.namespace}/${workload.name} ${name}`,
    ),
  );
  const bindings = objectsIn(world, { plural: "clusterrolebindings" }).filter(
    (binding) => textsAt(binding, "roleRef.name")[0] === "cluster-admin",
  );
  return [...ofWorkloads, ...textsAt(bindings, "*.subjects.*.name").map((name) => `${name} cluster-admin`)];
}
