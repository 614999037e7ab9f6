// After kubernetes v1.36 pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
import type { ClusterRole, PolicyRule } from "../../../api/generated/stored.ts";
import { keyOf } from "../../../api/object.ts";
import { patchRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { compareStrings, isSame } from "../library/edit.ts";
import { isEmptySelector, selects } from "../library/selector.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { clusterRoles } from "../library/watched.ts";

const NAME = "clusterrole-aggregation-controller";

/** Gives roles with an aggregation rule the rules of all roles that it selects. */
export const clusterRoleAggregation: Controller<null> = {
  name: "cluster-role-aggregation",
  identity: NAME,
  workers: 5,
  memory: null,
  watches: [
    watch(clusterRoles, (_, { lister }) => ({
      keys: lister
        .list(clusterRoles)
        .filter(({ aggregationRule }) => aggregationRule !== undefined)
        .map(keyOf),
    })),
  ],
  sync: syncRole,
};

function* syncRole(key: string, { lister }: ControllerContext<null>): Sync {
  const role = lister.get(clusterRoles, key);
  if (role?.aggregationRule === undefined) return DONE;
  const rules = rulesFor(role, lister.list(clusterRoles));
  if (isSame(rules, role.rules ?? [])) return DONE;
  const { name } = role.metadata;
  const body = { kind: "ClusterRole", apiVersion: "rbac.authorization.k8s.io/v1", metadata: { name }, rules };
  const request = patchRequest({ resource: clusterRoles.resource, name }, { dialect: "apply", body });
  const response = yield* send({ ...request, query: { fieldManager: NAME, force: "true" } });
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function rulesFor({ metadata, aggregationRule }: ClusterRole, all: readonly ClusterRole[]): readonly PolicyRule[] {
  const others = all
    .filter((role) => role.metadata.name !== metadata.name)
    .toSorted((one, other) => compareStrings(one.metadata.name, other.metadata.name));
  const rules: PolicyRule[] = [];
  for (const selector of aggregationRule?.clusterRoleSelectors ?? []) {
    const selected = others.filter((role) => isEmptySelector(selector) || selects(selector, role.metadata.labels));
    for (const rule of selected.flatMap((role) => role.rules ?? [])) {
      if (!rules.some((existing) => isSame(existing, rule))) rules.push(rule);
    }
  }
  return rules;
}
