// Compares the permissions that an answer's RBAC objects grant with an upper bound. Reading the rules covers every
// verb, resource and name, including those that do not exist yet.
// Follows kubernetes v1.36 pkg/apis/rbac/v1/evaluation_helpers.go.
import { type KubernetesObject, objectsIn, trace, type World } from "@workbook/engine";
import { type Condition, valuesAt } from "./goals.ts";
import type { PermissionLimit, Permissions } from "../model/permissions.ts";
import { type Fact, phrase } from "../model/phrase.ts";

/** One verb on one resource or URL, for one subject. Its parts may be RBAC's wildcards. */
interface Grant {
  /** `User NAME` or `Group NAME`. A ServiceAccount is the user `system:serviceaccount:NAMESPACE:NAME`. */
  readonly subject: string;
  /** Empty for the whole cluster. */
  readonly namespace: string;
  readonly verb: string;
  readonly group: string;
  /** `pods`, `pods/exec`, or a URL such as `/healthz`. */
  readonly resource: string;
}

/** The subject of rules that are aggregated into a built-in role. */
const AGGREGATE = /^ClusterRole (.+)/;

/** Everything that the answer grants lies within the bound. A failure names one grant, from `examples` if it can. */
export function permissionsWithin(
  reason: string,
  { of, only, never = [] }: PermissionLimit,
  examples: readonly Permissions[] = [],
): Condition {
  const isOutside = (grant: Grant): boolean =>
    only?.some((set) => contains(set, grant)) === false || never.some((set) => overlaps(set, grant));
  const inWorld = (world: World): Fact | undefined => {
    const excess = grantsIn(world).filter((candidate) => matches(of, candidate.subject) && isOutside(candidate));
    const [grant] = [...examples.flatMap((set) => excess.filter((candidate) => contains(set, candidate))), ...excess];
    if (grant === undefined) return undefined;
    const { subject, verb, resource, group, namespace } = grant;
    const role = AGGREGATE.exec(subject)?.[1];
    const facts = {
      verb,
      namespace,
      subject: role === undefined ? subject : phrase("grant-to-role", { role }),
      // Inserts the group before any subresource: `deployments.apps/scale`.
      resource: group === "" ? resource : resource.replace(/\/|$/, `.${group}$&`),
    };
    return namespace === "" ? phrase("grant-in-cluster", facts) : phrase("grant-in-namespace", facts);
  };
  return { reason, inWorld };
}

/**
 * The subjects that a user can act as after taking over a namespace. Permission to create a Pod or read a Secret there
 * gives access to its ServiceAccounts.
 */
export function namespaceOwnerSubjects(namespace: string, user: string): readonly string[] {
  const groups = [
    "system:authenticated",
    "system:unauthenticated",
    "system:serviceaccounts",
    `system:serviceaccounts:${namespace}`,
  ];
  return [
    `User ${user}`,
    "User system:anonymous",
    `User system:serviceaccount:${namespace}:*`,
    ...groups.map((name) => `Group ${name}`),
  ];
}

function matches(entries: readonly string[] | undefined, value: string): boolean {
  return (
    entries?.some((entry) => entry === value || (entry.endsWith("*") && value.startsWith(entry.slice(0, -1)))) ?? true
  );
}

function contains({ subjects, namespace, verbs, groups, resources }: Permissions, grant: Grant): boolean {
  const isInScope = matches(subjects, grant.subject) && (namespace ?? grant.namespace) === grant.namespace;
  return isInScope && matches(verbs, grant.verb) && matches(groups, grant.group) && matches(resources, grant.resource);
}

function overlaps({ subjects, namespace, verbs, groups, resources }: Permissions, grant: Grant): boolean {
  const intersects = (entries: readonly string[] | undefined, value: string): boolean =>
    value === "*" || matches(entries, value);
  // The resource `*/status` is that subresource of every resource.
  const isSubresource =
    grant.resource.startsWith("*/") &&
    resources?.some((resource) => resource.endsWith(grant.resource.slice(1))) === true;
  const isInScope =
    matches(subjects, grant.subject) && (grant.namespace === "" || (namespace ?? grant.namespace) === grant.namespace);
  return (
    isInScope &&
    intersects(verbs, grant.verb) &&
    intersects(groups, grant.group) &&
    (isSubresource || intersects(resources, grant.resource))
  );
}

const GROUP = "rbac.authorization.k8s.io";

/** The grants of the bindings and aggregated roles that the cluster did not boot with. `Lab.mayChange` protects the others. */
function grantsIn(world: World): readonly Grant[] {
  const lines = trace(world);
  const afterBoot = lines.slice(lines.findIndex(({ reason }) => reason === "CommandEnded"));
  const added = new Set(afterBoot.filter(({ reason }) => reason === "ObjectCreated").map(({ object }) => object?.uid));
  const list = (plural: string): readonly KubernetesObject[] => objectsIn(world, { group: GROUP, plural });
  const roles = list("roles");
  const clusterRoles = list("clusterroles");
  const bindings = [...list("rolebindings"), ...list("clusterrolebindings")].filter(({ metadata }) =>
    added.has(metadata.uid),
  );
  const bound = bindings.flatMap((binding) => {
    const { namespace = "" } = binding.metadata;
    const [kind] = stringsAt(binding, "roleRef.kind");
    const [name] = stringsAt(binding, "roleRef.name");
    const candidates =
      kind === "Role" ? roles.filter(({ metadata }) => metadata.namespace === namespace) : clusterRoles;
    const role = candidates.find(({ metadata }) => metadata.name === name);
    return valuesAt(binding, "subjects.*").flatMap((subject) =>
      grantsOf(role, subjectOf(subject, namespace), namespace),
    );
  });
  // Rules that are aggregated into a built-in role reach every subject that is bound to it later.
  const aggregated = clusterRoles
    .filter(({ metadata }) => added.has(metadata.uid))
    .flatMap((role) =>
      ["view", "edit", "admin"]
        .filter((name) => role.metadata.labels?.[`${GROUP}/aggregate-to-${name}`] === "true")
        .flatMap((name) => grantsOf(role, `ClusterRole ${name}`, "")),
    );
  return [...bound, ...aggregated];
}

function subjectOf(subject: unknown, defaultNamespace: string): string {
  const [kind, name, namespace = defaultNamespace] = ["kind", "name", "namespace"].map(
    (key) => stringsAt(subject, key)[0],
  );
  return kind === "ServiceAccount" ? `User system:serviceaccount:${namespace}:${name}` : `${kind} ${name}`;
}

/** A rule's `resourceNames` are ignored, because one well-chosen name is enough. URLs count only in the whole cluster. */
function grantsOf(role: unknown, subject: string, namespace: string): readonly Grant[] {
  return valuesAt(role, "rules.*").flatMap((rule) => {
    const urls = namespace === "" ? stringsAt(rule, "nonResourceURLs.*") : [];
    const targets = [
      ...stringsAt(rule, "apiGroups.*").flatMap((group) =>
        stringsAt(rule, "resources.*").map((resource) => ({ group, resource })),
      ),
      ...urls.map((url) => ({ group: "", resource: url === "*" ? "/*" : url })),
    ];
    return stringsAt(rule, "verbs.*").flatMap((verb) =>
      targets.map((target) => ({ subject, namespace, verb, ...target })),
    );
  });
}

function stringsAt(object: unknown, path: string): readonly string[] {
  return valuesAt(object, path).map(String);
}
