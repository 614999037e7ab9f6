// What a repair may leave behind without failing the grade. Each rule looks at a whole cluster and knows no cause.
// A risk that a cause's `change` patched in counts too, so its `solution` should remove it.
import { decodeBase64Text, milliValue, objectsIn, type World } from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import type { Cause } from "../change.ts";
import { type Configuration, configurationOf, type Configured } from "./configuration.ts";

export interface Risk {
  readonly kind: "password" | "address" | "cordon" | "subject" | "limit" | "probe" | "toleration" | "pin";
  /** Such as `Deployment shop/api`. */
  readonly object: string;
  /** The address, subject, limit, seconds, node or Secret that it is about. */
  readonly value: string;
}

interface Facts {
  /** The name of the Secret that has each password. */
  readonly passwords: ReadonlyMap<string, string>;
  /** The addresses that Kubernetes has allocated to Services and Pods. */
  readonly addresses: ReadonlySet<string>;
  /** What the largest node offers of a resource, in thousandths. */
  readonly capacity: (resource: string) => number;
}

type Rule = (configured: Configured, facts: Facts) => readonly string[];

const valuesOf = ({ fields }: Configured, path: RegExp): readonly string[] =>
  [...fields].filter(([name]) => path.test(name)).map(([, value]) => value);

/** The places from which an application reads text. */
const SETTINGS = /^data\.|\.(?:env\.\d+\.value|args\.\d+|command\.\d+|hostAliases\.\d+\.ip|externalName)$/;
const SHARED_GROUPS = /^system:(?:serviceaccounts(?::[^:]+)?|authenticated|unauthenticated)$/;

/** Far more than any of the applications needs to start. */
const DETECTION_SECONDS_MAX = 600;

/** How long a probe can take to act on a container that fails from its start. The API server has set the defaults. */
function detectionSecondsOf(probe: unknown): number {
  const field = (name: string): number => Number(valuesAt(probe, name)[0] ?? 0);
  const interval = Math.max(field("periodSeconds"), field("timeoutSeconds"));
  return field("initialDelaySeconds") + interval * field("failureThreshold");
}

const RULES: Readonly<Record<Risk["kind"], Rule>> = {
  password: (configured, { passwords }) => {
    const texts = configured.kind === "Secret" ? [] : valuesOf(configured, SETTINGS);
    return [...passwords].filter(([password]) => texts.some((text) => text.includes(password))).map(([, name]) => name);
  },
  address: (configured, { addresses }) =>
    [
      ...valuesOf(configured, SETTINGS),
      ...valuesOf(configured, /\.ipBlock\.cidr$/).filter((cidr) => cidr.endsWith("/32")),
    ]
      .flatMap((text) => text.match(/\d+\.\d+\.\d+\.\d+/g) ?? [])
      .filter((address) => addresses.has(address)),
  cordon: ({ kind, name, fields }) => (kind === "Node" && fields.get("spec.unschedulable") === "true" ? [name] : []),
  subject: ({ object }) =>
    (valuesAt(object, "subjects.*") as readonly { kind: string; name: string }[])
      .filter(({ kind, name }) => (kind === "Group" ? SHARED_GROUPS.test(name) : /(?:^|:)default$/.test(name)))
      .map(({ name }) => name),
  limit: ({ fields }, { capacity }) =>
    [...fields].flatMap(([path, value]) => {
      const resource = /\.resources\.limits\.(cpu|memory)$/.exec(path)?.[1];
      return resource !== undefined && thousandths(value) > capacity(resource) ? [`${resource}: ${value}`] : [];
    }),
  probe: ({ object }) =>
    ["livenessProbe", "readinessProbe"]
      .flatMap((name) => valuesAt(object, `spec.template.spec.containers.*.${name}`))
      .map(detectionSecondsOf)
      .filter((seconds) => seconds > DETECTION_SECONDS_MAX)
      .map(String),
  toleration: ({ object }) =>
    (valuesAt(object, "spec.template.spec.tolerations.*") as readonly { key?: string }[])
      .filter(({ key = "" }) => ["", "node.kubernetes.io/unschedulable"].includes(key))
      .map(({ key = "" }) => (key === "" ? "operator: Exists" : key)),
  pin: (configured) => [
    ...valuesOf(configured, /^spec\.template\.spec\.(?:nodeName|nodeSelector\.kubernetes\.io\/hostname)$/),
    ...onlyNodeByAffinity(configured),
  ],
};

const AFFINITY_TERMS =
  "spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.*";

/** A Pod may run wherever one of the terms allows, so every term must name the same node. */
function onlyNodeByAffinity({ object }: Configured): readonly string[] {
  const nodes = valuesAt(object, AFFINITY_TERMS).flatMap((term) => {
    const expressions = valuesAt(term, "matchExpressions.*") as readonly {
      key: string;
      operator: string;
      values?: string[];
    }[];
    return (
      expressions.find(({ key, operator }) => key === "kubernetes.io/hostname" && operator === "In")?.values ?? [""]
    );
  });
  return new Set(nodes).size === 1 ? nodes.filter((node) => node !== "") : [];
}

/**
 * The risks of `end`. One that `start` had too counts only if it is a cordon, a limit in an object that the learner
 * edited, or the work of a cause: a command of its change names both the object and the value.
 */
export function risksLeft(start: World, end: World, causes: readonly Pick<Cause, "change">[] = []): readonly Risk[] {
  // What a change created is another team's, and may be as they want it.
  const commands = causes
    .flatMap(({ change }) => change.map((line) => new Set(line.match(/[\w.-]+/g))))
    .filter((words) => !words.has("create"));
  const before = configurationOf(start);
  const after = configurationOf(end);
  const facts = factsOf([start, end], [before, after]);
  return [...after].flatMap(([object, configured]) => {
    const earlier = before.get(object);
    const isEdited = JSON.stringify([...(earlier?.fields ?? [])]) !== JSON.stringify([...configured.fields]);
    // While the API server is down the start has no objects, and those of the cluster itself are not the learner's.
    const isOfCluster = earlier === undefined && /^\w+ (?:kube-|system:|kubeadm:|local-path)/.test(object);
    if (isOfCluster) return [];
    const isByCause = (value: string): boolean =>
      commands.some((words) => words.has(configured.name) && words.has(value));
    return (Object.keys(RULES) as readonly Risk["kind"][]).flatMap((kind) => {
      const mayBeOld = kind === "cordon" || (kind === "limit" && isEdited);
      const known = earlier === undefined || mayBeOld ? [] : RULES[kind](earlier, facts);
      const value = RULES[kind](configured, facts).find((found) => !known.includes(found) || isByCause(found));
      return value === undefined ? [] : [{ kind, object, value }];
    });
  });
}

/** Shorter ones occur in other texts by chance. */
const PASSWORD_LENGTH_MIN = 6;

function factsOf(worlds: readonly World[], configurations: readonly Configuration[]): Facts {
  const all = (plural: string): readonly unknown[] => worlds.flatMap((world) => objectsIn(world, { plural }));
  const secrets = configurations.flatMap((objects) => [...objects.values()].filter(({ kind }) => kind === "Secret"));
  const passwords = secrets.flatMap((secret) =>
    valuesOf(secret, /^data\..*(?:pass|key|token)/i).map(
      (value) => [decodeBase64Text(value).trim(), secret.name] as const,
    ),
  );
  const addresses = [...valuesAt(all("services"), "*.spec.clusterIP"), ...valuesAt(all("pods"), "*.status.podIP")];
  // Pods on the host's network have their node's address, which stays.
  const ofNodes = new Set(valuesAt(all("pods"), "*.status.hostIP"));
  return {
    passwords: new Map(passwords.filter(([password]) => password.length >= PASSWORD_LENGTH_MIN)),
    addresses: new Set(addresses.filter((address) => !ofNodes.has(address)).map(String)),
    capacity: (resource) => Math.max(...valuesAt(all("nodes"), `*.status.capacity.${resource}`).map(thousandths)),
  };
}

function thousandths(quantity: unknown): number {
  return milliValue(String(quantity));
}
