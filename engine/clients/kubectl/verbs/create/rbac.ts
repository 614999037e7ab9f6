// After kubectl pkg/cmd/create/create_role.go, create_clusterrole.go, create_rolebinding.go, create_clusterrolebinding.go.
import { commandError } from "../../../library/failure.ts";
import { isGiven, listFlag, textFlag } from "../../flags/flag-set.ts";
import type { Fields } from "../../../library/json.ts";
import type { Session, CommandSteps } from "../../session.ts";
import { createGenerated, nameArgument } from "./generate.ts";
import { rulesOf, verbsOf } from "./rules.ts";

export function* createRole(session: Session): CommandSteps<number> {
  const name = nameArgument(session);
  const verbs = verbsOf(session);
  if (listFlag(session.flags, "resource").length === 0) throw commandError("at least one resource must be specified");
  const rules = yield* rulesOf(session, verbs);
  return yield* createGenerated(
    session,
    { kind: "Role", apiVersion: "rbac.authorization.k8s.io/v1", metadata: { name }, rules },
    undefined,
  );
}

export function* createClusterRole(session: Session): CommandSteps<number> {
  const { flags } = session;
  const name = nameArgument(session);
  const kind = { kind: "ClusterRole", apiVersion: "rbac.authorization.k8s.io/v1", metadata: { name } };
  const aggregation = listFlag(flags, "aggregation-rule");
  if (aggregation.length > 0) {
    if (["resource", "resource-name", "verb", "non-resource-url"].some((name) => isGiven(flags, name)))
      throw commandError(
        "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames",
      );
    const matchLabels = Object.fromEntries(
      aggregation.map((pair) => [pair.split("=")[0], pair.slice(pair.indexOf("=") + 1)]),
    );
    const role = { ...kind, rules: null, aggregationRule: { clusterRoleSelectors: [{ matchLabels }] } };
    return yield* createGenerated(session, role, undefined);
  }
  const verbs = verbsOf(session);
  const urls = [...new Set(listFlag(flags, "non-resource-url"))];
  const hasResources = listFlag(flags, "resource").length > 0;
  if (!hasResources && urls.length === 0) throw commandError("one of resource or nonResourceURL must be specified");
  const rules = hasResources ? yield* rulesOf(session, verbs) : [];
  if (urls.length > 0) checkUrls(urls, verbs);
  const allRules = [...rules, ...(urls.length > 0 ? [{ verbs, nonResourceURLs: urls }] : [])];
  return yield* createGenerated(session, { ...kind, rules: allRules }, undefined);
}

/** Source: create_clusterrole.go validNonResourceVerbs. */
const URL_VERBS = ["*", "get", "post", "put", "delete", "patch", "head", "options"];

function checkUrls(urls: readonly string[], verbs: readonly string[]): void {
  const invalid = verbs.find((verb) => !URL_VERBS.includes(verb));
  if (invalid !== undefined) throw commandError(`invalid verb: '${invalid}' for nonResourceURL`);
  for (const url of urls) {
    if (url === "*") continue;
    if (!url.startsWith("/")) throw commandError("nonResourceURL should start with /");
    if (url.slice(0, -1).includes("*"))
      throw commandError("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
}

function rbacSubjects(session: Session): readonly Fields[] {
  const { flags } = session;
  const apiGroup = "rbac.authorization.k8s.io";
  const accounts = listFlag(flags, "serviceaccount").map((account) => {
    const [namespace, name = "", ...rest] = account.split(":");
    if (namespace === "" || name === "" || rest.length > 0)
      throw commandError("serviceaccount must be <namespace>:<name>");
    return { kind: "ServiceAccount", name, namespace };
  });
  return [
    ...listFlag(flags, "user").map((name) => ({ kind: "User", apiGroup, name })),
    ...listFlag(flags, "group").map((name) => ({ kind: "Group", apiGroup, name })),
    ...accounts,
  ];
}

function binding(session: Session, kind: string, roleRef: Fields): Fields {
  const subjects = rbacSubjects(session);
  return {
    kind,
    apiVersion: "rbac.authorization.k8s.io/v1",
    metadata: { name: nameArgument(session) },
    ...(subjects.length > 0 ? { subjects } : {}),
    roleRef: { apiGroup: "rbac.authorization.k8s.io", ...roleRef },
  };
}

export function* createRoleBinding(session: Session): CommandSteps<number> {
  const role = textFlag(session.flags, "role");
  const clusterRole = textFlag(session.flags, "clusterrole");
  nameArgument(session);
  if ((role === "") === (clusterRole === ""))
    throw commandError("exactly one of clusterrole or role must be specified");
  const roleRef = role === "" ? { kind: "ClusterRole", name: clusterRole } : { kind: "Role", name: role };
  return yield* createGenerated(session, binding(session, "RoleBinding", roleRef), "failed to create rolebinding: ");
}

export function* createClusterRoleBinding(session: Session): CommandSteps<number> {
  const roleRef = { kind: "ClusterRole", name: textFlag(session.flags, "clusterrole") };
  return yield* createGenerated(
    session,
    binding(session, "ClusterRoleBinding", roleRef),
    "failed to create clusterrolebinding: ",
  );
}
