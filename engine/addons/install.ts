import type { KubernetesObject } from "../api/object.ts";
import { resourceKindOf } from "../api/resource-kind.ts";
import type { Resource } from "../api-client/requests.ts";
import { createRequest } from "../api-client/requests.ts";
import { ADMINISTRATOR } from "../control-plane/controllers/library/connection.ts";
import type { Controller } from "../control-plane/controllers/controller.ts";
import {
  DONE,
  isSuccess,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../control-plane/controllers/library/sync.ts";
import type { Millis } from "../foundations/kernel/process.ts";

/** An object to create. `resource` is required if its kind is not built in. */
export interface Manifest extends KubernetesObject {
  readonly resource?: Resource;
}

/**
 * The installer recreates missing objects once a day. This is the model's choice: a real `kubectl apply` runs only
 * once.
 */
const REPAIR_MILLIS: Millis = 86_400_000;

/**
 * A controller that creates an add-on's objects in order, as the administrator. It leaves existing objects unchanged.
 */
export function installer(name: string, manifests: (settings: unknown) => readonly Manifest[]): Controller<null> {
  return {
    name,
    identity: ADMINISTRATOR,
    workers: 1,
    memory: null,
    watches: [],
    ticks: [{ key: "install", everyMillis: REPAIR_MILLIS }],
    sync: (_, { settings }: ControllerContext<null>) => install(manifests(settings)),
  };
}

/** The collection that the object goes into. */
export function resourceOf({ resource, apiVersion = "", kind = "" }: Manifest): Resource | undefined {
  return resource ?? resourceKindOf(apiVersion, kind);
}

function* install(manifests: readonly Manifest[]): Sync {
  for (const manifest of manifests) {
    const { resource: _, ...object } = manifest;
    const resource = resourceOf(manifest);
    if (resource === undefined) return retry(`no matches for kind "${object.kind ?? ""}"`);
    const { namespace } = object.metadata;
    const target = namespace === undefined ? { resource } : { resource, namespace };
    const response = yield* send(createRequest(target, object));
    if (!isSuccess(response) && response.code !== 409) return retry(errorMessageOf(response));
  }
  return DONE;
}

/** An RBAC rule in short form. Verbs and resources are comma-separated lists. */
export type CompactRbacRule = readonly [verbs: string, group: string, resources: string];

/** Returns an add-on's ServiceAccount in kube-system, with a ClusterRole and its binding. */
export function serviceAccountManifests(name: string, rules: readonly CompactRbacRule[]): readonly Manifest[] {
  const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name };
  const subjects = [{ kind: "ServiceAccount", name, namespace: "kube-system" }];
  const rbac = "rbac.authorization.k8s.io/v1";
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace: "kube-system" } },
    {
      apiVersion: rbac,
      kind: "ClusterRole",
      metadata: { name },
      rules: rules.map(([verbs, group, resources]) => ({
        apiGroups: [group],
        resources: resources.split(","),
        verbs: verbs.split(","),
      })),
    },
    { apiVersion: rbac, kind: "ClusterRoleBinding", metadata: { name }, roleRef, subjects },
  ] as readonly Manifest[];
}

/** Marks an APIService whose backend is simulated without a Service or Pods, so that it is always available. */
export const WITHOUT_PODS: object = { annotations: { "workbook.example/without-pods": "true" } };

export function apiServiceOf(
  api: { readonly group: string; readonly version: string },
  service: object,
  metadata: object,
): Manifest {
  return {
    apiVersion: "apiregistration.k8s.io/v1",
    kind: "APIService",
    metadata: { name: `${api.version}.${api.group}`, ...metadata },
    spec: { ...api, groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true, service },
  } as Manifest;
}
