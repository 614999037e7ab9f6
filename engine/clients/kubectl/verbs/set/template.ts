// After kubectl pkg/cmd/set/set_image.go, set_resources.go, set_serviceaccount.go, set_subject.go.
import { commandError, type Failure } from "../../../library/failure.ts";
import { listFlag, textFlag } from "../../flags/flag-set.ts";
import { type Fields, fieldsAt, rowsAt, sameJson, textAt } from "../../../library/json.ts";
import { resourcesAndPairs } from "../../flags/pairs.ts";
import {
  containersOf,
  mapContainers,
  requirePodSpec,
  selectsContainer,
  withPodSpec,
} from "../../changes/pod-template.ts";
import type { Session, CommandSteps } from "../../session.ts";
import { parseResourceList } from "../create/policies.ts";
import { checkAll, checkLocal, setTargets, updateAll } from "./update.ts";

export function* setImage(session: Session): CommandSteps<number> {
  const { resources, pairs } = resourcesAndPairs(session.args, "image");
  const images = pairs.map((pair) => {
    const equals = pair.indexOf("=");
    if (equals < 0) throw commandError(`invalid parameter "${pair}" in image`);
    return [pair.slice(0, equals), pair.slice(equals + 1)] as const;
  });
  const infos = yield* setTargets(session, resources);
  checkAll(session);
  checkLocal(session);
  if (images.length === 0) throw commandError("at least one image update is required");
  if (images.length > 1 && images.some(([name]) => name === "*")) {
    throw commandError(
      "all containers are already specified by *, but saw more than one container_name=container_image pairs",
    );
  }
  const problems: Failure[] = [];
  return yield* updateAll(session, infos, {
    operation: "image updated",
    errorLabel: "image update to pod template:",
    problems,
    change: (object) => withPodSpec(object, withImages(requirePodSpec(object), images, problems)),
  });
}

function withImages(spec: Fields, images: readonly (readonly [string, string])[], missing: Failure[]): Fields {
  let changed = spec;
  for (const [name, image] of images) {
    const matches = (container: Fields): boolean => name === "*" || container["name"] === name;
    const found = ["containers", "initContainers"].some((part) => rowsAt(spec, part).some(matches));
    if (!found) missing.push({ kind: "text", message: `error: unable to find container named "${name}"` });
    changed = mapContainers(changed, (container) => (matches(container) ? { ...container, image } : container));
  }
  return changed;
}

export function* setResources(session: Session): CommandSteps<number> {
  const { flags } = session;
  const infos = yield* setTargets(session, session.args);
  checkLocal(session);
  checkAll(session);
  const limits = textFlag(flags, "limits");
  const requests = textFlag(flags, "requests");
  if (limits === "" && requests === "")
    throw commandError("you must specify an update to requests or limits (in the form of --requests/--limits)");
  const limit = parseResourceList(limits);
  const request = parseResourceList(requests);
  const pattern = textFlag(flags, "containers");
  const change = (object: Fields): Fields => {
    const spec = requirePodSpec(object);
    const chosen = containersOf(spec).filter((each) => selectsContainer(pattern, textAt(each, "name")));
    if (chosen.length === 0) throw commandError(`error: unable to find container named ${pattern}`);
    return withPodSpec(
      object,
      mapContainers(spec, (container) =>
        chosen.includes(container) ? withResources(container, limit, request) : container,
      ),
    );
  };
  return yield* updateAll(session, infos, {
    operation: "resource requirements updated",
    errorLabel: "resources update to pod template",
    change,
  });
}

function withResources(container: Fields, limits: Fields, requests: Fields): Fields {
  let resources = fieldsAt(container, "resources");
  if (Object.keys(limits).length > 0)
    resources = { ...resources, limits: { ...fieldsAt(resources, "limits"), ...limits } };
  if (Object.keys(requests).length > 0)
    resources = { ...resources, requests: { ...fieldsAt(resources, "requests"), ...requests } };
  return { ...container, resources };
}

export function* setServiceAccount(session: Session): CommandSteps<number> {
  const { args } = session;
  checkLocal(session);
  const account = args.at(-1);
  if (account === undefined) throw commandError("serviceaccount is required");
  const infos = yield* setTargets(session, args.slice(0, -1));
  const change = (object: Fields): Fields =>
    withPodSpec(object, { ...requirePodSpec(object), serviceAccountName: account });
  return yield* updateAll(session, infos, {
    operation: "serviceaccount updated",
    errorLabel: "ServiceAccountName",
    printsUnchanged: true,
    change,
  });
}

const RBAC_GROUP = "rbac.authorization.k8s.io";

export function* setSubject(session: Session): CommandSteps<number> {
  const { flags } = session;
  const infos = yield* setTargets(session, session.args);
  checkLocal(session);
  checkAll(session);
  const uniqueValues = (flag: string): readonly string[] => [...new Set(listFlag(flags, flag))].toSorted();
  const users = uniqueValues("user");
  const groups = uniqueValues("group");
  const accounts = uniqueValues("serviceaccount");
  if (users.length + groups.length + accounts.length === 0)
    throw commandError("you must specify at least one value of user, group or serviceaccount");
  const added: readonly Fields[] = [
    ...users.map((name) => ({ apiGroup: RBAC_GROUP, kind: "User", name })),
    ...groups.map((name) => ({ apiGroup: RBAC_GROUP, kind: "Group", name })),
    ...accounts.map((account) => {
      const [namespace, name = "", ...rest] = account.split(":");
      if (name === "" || rest.length > 0) throw commandError("serviceaccount must be <namespace>:<name>");
      if (namespace === "" && infos.some((info) => info.mapping.kind === "ClusterRoleBinding"))
        throw commandError("serviceaccount must be <namespace>:<name>, namespace must be specified");
      return { kind: "ServiceAccount", name, namespace: namespace === "" ? session.config.namespace : namespace };
    }),
  ];
  const change = (object: Fields): Fields => {
    if (!["RoleBinding", "ClusterRoleBinding"].includes(textAt(object, "kind")))
      throw commandError("setting subjects is only supported for RoleBinding/ClusterRoleBinding");
    const before = rowsAt(object, "subjects");
    return { ...object, subjects: [...before, ...added.filter((each) => !before.some((old) => sameJson(old, each)))] };
  };
  return yield* updateAll(session, infos, {
    operation: "subjects updated",
    errorLabel: "subjects to rolebinding:",
    change,
  });
}
