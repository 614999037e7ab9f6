import type { Caller } from "../../../api-client/requests.ts";
import type { Address } from "../../../foundations/kernel/process.ts";

/** Where the API server is, unless the settings say otherwise. */
export const API_SERVER: Address = "control-plane/kube-apiserver";

/**
 * The token controller uses the controller manager's own certificate, because it creates the other controllers' tokens.
 */
const CONTROLLER_MANAGER = "kube-controller-manager";

/** The user that installs add-ons. */
export const ADMINISTRATOR = "kubernetes-admin";

/** Returns a controller's credentials: its own service account, as with --use-service-account-credentials. */
export function callerOf(name: string): Caller {
  if (name === ADMINISTRATOR) {
    const groups = ["system:masters", "system:authenticated"];
    return { identity: { user: ADMINISTRATOR, groups }, userAgent: "kubectl/v1.36.2 (linux/amd64) kubernetes" };
  }
  const isControllerManager = name === CONTROLLER_MANAGER;
  const user = isControllerManager ? `system:${CONTROLLER_MANAGER}` : `system:serviceaccount:kube-system:${name}`;
  const accounts = ["system:serviceaccounts", "system:serviceaccounts:kube-system"];
  const groups = [...(isControllerManager ? [] : accounts), "system:authenticated"];
  const suffix = isControllerManager ? "tokens-controller" : user;
  return {
    identity: { user, groups },
    userAgent: `kube-controller-manager/v1.36.2 (linux/amd64) kubernetes/${suffix}`,
  };
}

/** `pods` of `/api/v1/namespaces/default/pods/web`, `replicasets.apps` of `/apis/apps/v1/…`. */
export function collectionOf(path: string): string {
  const [, root = "", ...parts] = path.split("/");
  const group = root === "api" ? "" : (parts.shift() ?? "");
  const rest = parts.slice(1);
  const plural = rest[0] === "namespaces" && rest.length > 2 ? rest[2] : rest[0];
  return group === "" ? (plural ?? "") : `${plural ?? ""}.${group}`;
}
