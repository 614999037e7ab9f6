// The bindings and roles that decide a request to the API server.
import { type Api, objectAt, objectsIn, type World } from "@workbook/engine";
import type { Decision, Term } from "./model.ts";

export interface Question {
  readonly user: string;
  readonly verb: string;
  readonly resource: string;
  readonly namespace: string;
}

interface Grant {
  readonly binding: Api.RoleBinding;
  readonly subject: string;
  readonly rule: Api.PolicyRule | undefined;
  /** The terms that do not match the request. */
  readonly lacks: readonly Term["kind"][];
}

const GROUP = "rbac.authorization.k8s.io";
const GRANTS_MAX = 2;
const LIST_MAX = 3;

/** The sign has the grants that allow the request, or else those that come nearest. */
export function roleDecision(world: World, question: Question, isAllowed: boolean): Decision {
  const grants = grantsOf(world, question).toSorted((one, other) => one.lacks.length - other.lacks.length);
  const allowing = grants.filter(({ lacks }) => lacks.length === 0);
  const shown = (isAllowed ? allowing : grants).slice(0, GRANTS_MAX);
  const [first] = shown;
  if (first === undefined)
    return {
      decider: isAllowed ? "" : "RBAC",
      sign: { title: "RBAC", rules: [], remark: isAllowed ? "open" : "unbound" },
    };
  const { binding } = first;
  const role = `${binding.roleRef.kind} ${binding.roleRef.name}`;
  const kind = binding.metadata.namespace === undefined ? "ClusterRoleBinding" : "RoleBinding";
  const rules = shown.filter((grant) => grant.binding === binding).map((grant) => termsOf(grant, isAllowed));
  return { decider: isAllowed ? role : "RBAC", sign: { title: `${kind} ${binding.metadata.name} → ${role}`, rules } };
}

function grantsOf(world: World, question: Question): readonly Grant[] {
  const bindings = ["rolebindings", "clusterrolebindings"].flatMap((plural) =>
    objectsIn(world, { group: GROUP, plural }),
  );
  return (bindings as readonly unknown[] as readonly Api.RoleBinding[]).flatMap((binding) => {
    const subject = binding.subjects?.find((one) => namesOf(question.user).includes(subjectName(one)));
    // Kubernetes' own bindings let every user ask about itself, which says nothing about the answer.
    if (subject === undefined || binding.metadata.name?.startsWith("system:") === true) return [];
    const { kind, name } = binding.roleRef;
    const place =
      kind === "Role" ? { plural: "roles", namespace: binding.metadata.namespace ?? "" } : { plural: "clusterroles" };
    const rules = (objectAt(world, { group: GROUP, ...place, name }) as Api.Role | undefined)?.rules ?? [];
    const text = subject.kind === "Group" ? `Group ${subject.name}` : subject.name;
    return (rules.length === 0 ? [undefined] : rules).map((rule) => ({
      binding,
      subject: text,
      rule: rule && { ...rule, resources: askedFirst(rule.resources ?? [], question.resource) },
      lacks: lackedBy(binding, rule, question),
    }));
  });
}

function askedFirst(resources: readonly string[], asked: string): readonly string[] {
  return resources.toSorted((one, other) => Number(other === asked) - Number(one === asked));
}

function subjectName({ kind, name, namespace }: Api.Subject): string {
  return kind === "ServiceAccount" ? `system:serviceaccount:${namespace}:${name}` : name;
}

/** A user's name and groups. */
function namesOf(user: string): readonly string[] {
  if (user === "system:anonymous") return [user, "system:unauthenticated"];
  const namespace = /^system:serviceaccount:([^:]+)/.exec(user)?.[1];
  const groups = namespace === undefined ? [] : ["system:serviceaccounts", `system:serviceaccounts:${namespace}`];
  return [user, "system:authenticated", ...groups];
}

function lackedBy({ metadata }: Api.RoleBinding, rule: Api.PolicyRule | undefined, question: Question): Grant["lacks"] {
  const has = (list: readonly string[] = [], item: string): boolean =>
    item === "*" || list.includes(item) || list.includes("*");
  const checks = {
    namespace: has([metadata.namespace ?? "*"], question.namespace),
    verbs: has(rule?.verbs, question.verb),
    resources: has(rule?.resources, question.resource),
  };
  return (["namespace", "verbs", "resources"] as const).filter((kind) => !checks[kind]);
}

/** A refusal by a rule that seems to fit is due to its API group or its names, which are drawn with its resources. */
function termsOf({ binding, subject, rule, lacks }: Grant, isAllowed: boolean): readonly Term[] {
  const listOf = (items: readonly string[] = []): string =>
    [...items.slice(0, LIST_MAX), ...(items.length > LIST_MAX ? ["…"] : [])].join(", ");
  const isOtherGroup = !isAllowed && lacks.length === 0;
  const detail = rule?.resourceNames?.join(", ") ?? `apiGroups: ${JSON.stringify(rule?.apiGroups ?? [])}`;
  const terms = [
    { kind: "subject", text: subject, isBroad: subject.startsWith("Group ") },
    { kind: "verbs", text: listOf(rule?.verbs), isBroad: rule?.verbs.includes("*") },
    {
      kind: "resources",
      text: `${listOf(rule?.resources)}${isOtherGroup ? ` (${detail})` : ""}`,
      isBroad: rule?.resources?.includes("*"),
    },
    { kind: "namespace", text: binding.metadata.namespace ?? "", isBroad: binding.metadata.namespace === undefined },
  ] as const;
  const broad = terms.filter(({ isBroad }) => isBroad === true).map(({ kind }) => kind);
  const tooNarrow: Grant["lacks"] = isOtherGroup ? ["resources"] : lacks;
  const faults = isAllowed ? tooWideAmong(broad) : tooNarrow;
  return terms.map(({ kind, text }) => ({ kind, text, isAtFault: faults.includes(kind) }));
}

/** A request that is wrongly allowed is blamed on the broad terms, or else on the rule itself. */
function tooWideAmong(broad: readonly Term["kind"][]): readonly Term["kind"][] {
  return broad.length > 0 ? broad : ["verbs", "resources"];
}
