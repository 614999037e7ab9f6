// The objects that people write, without what controllers add to them, so that two clusters can be compared.
import { builtInKinds, type KubernetesObject, objectsIn, sortedDeeply, type World } from "@workbook/engine";

const PLURALS: Readonly<Record<string, string>> = {
  Node: "nodes",
  Namespace: "namespaces",
  Deployment: "deployments",
  StatefulSet: "statefulsets",
  DaemonSet: "daemonsets",
  CronJob: "cronjobs",
  Service: "services",
  Ingress: "ingresses",
  NetworkPolicy: "networkpolicies",
  ConfigMap: "configmaps",
  Secret: "secrets",
  ServiceAccount: "serviceaccounts",
  Role: "roles",
  RoleBinding: "rolebindings",
  ClusterRoleBinding: "clusterrolebindings",
  ResourceQuota: "resourcequotas",
  LimitRange: "limitranges",
  PodDisruptionBudget: "poddisruptionbudgets",
  ValidatingWebhookConfiguration: "validatingwebhookconfigurations",
};

export interface Configured {
  readonly kind: string;
  readonly name: string;
  readonly object: KubernetesObject;
  /** Its values by their paths, such as `spec.ports.0.port`. Of the metadata it has only the labels. */
  readonly fields: ReadonlyMap<string, string>;
}

/** By a name such as `Deployment shop/api`. */
export type Configuration = ReadonlyMap<string, Configured>;

export function configurationOf(world: World): Configuration {
  return new Map(
    Object.entries(PLURALS).flatMap(([kind, plural]) =>
      objectsIn(world, { plural, group: builtInKinds.find((one) => one.plural === plural)?.group ?? "" }).map(
        (object) => {
          const { namespace, name } = object.metadata;
          const fields = new Map(fieldsOf(sortedDeeply(object), "").filter(([path]) => !IGNORED_PATH.test(path)));
          return [`${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`, { kind, name, object, fields }];
        },
      ),
    ),
  );
}

/** A template's annotations hold the time of a restart, which is no change of the configuration. */
const IGNORED_PATH = /^(?:status\.|metadata\.(?!labels\.)|spec\.template\.metadata\.annotations\.)/;

function fieldsOf(value: unknown, path: string): readonly (readonly [path: string, value: string])[] {
  if (value === undefined || value === null) return [];
  if (typeof value !== "object") return [[path, typeof value === "string" ? value : JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, member]) => fieldsOf(member, path === "" ? key : `${path}.${key}`));
}

/** Whether every field of `before` has the same value in `after`, which may have more. */
export function keepsFields(before: Configured | undefined, after: Configured | undefined): boolean {
  return [...(before?.fields ?? [])].every(([path, value]) => after?.fields.get(path) === value);
}
