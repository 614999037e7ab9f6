// After kubernetes v1.36 pkg/controller/serviceaccount/serviceaccounts_controller.go; not modelled: token secrets of before 1.24.
import { createRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { isNamespaceTerminating } from "../library/pod-control.ts";
import {
  DONE,
  isSuccess,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { namespaces, serviceAccounts } from "../library/watched.ts";

/** Ensures that every namespace has the service account `default`. */
export const serviceAccount: Controller<null> = {
  name: "service-account",
  identity: "service-account-controller",
  workers: 1,
  memory: null,
  watches: [
    watch(namespaces, ({ after, key }) => ({ keys: after === undefined ? [] : [key] })),
    watch(serviceAccounts, ({ before, after }) => ({
      keys: after === undefined && before !== undefined ? [before.metadata.namespace] : [],
    })),
  ],
  sync: syncNamespace,
};

function* syncNamespace(key: string, { lister }: ControllerContext<null>): Sync {
  const namespace = lister.get(namespaces, key);
  if (namespace === undefined || namespace.status?.phase !== "Active") return DONE;
  if (lister.get(serviceAccounts, `${key}/default`) !== undefined) return DONE;
  const body = { kind: "ServiceAccount", apiVersion: "v1", metadata: { name: "default", namespace: key } };
  const response = yield* send(createRequest({ resource: serviceAccounts.resource, namespace: key }, body));
  if (isSuccess(response)) {
    yield* recordNote({
      reason: "ServiceAccountCreated",
      object: { kind: "ServiceAccount", namespace: key, name: "default" },
    });
    return DONE;
  }
  return response.code === 409 || isNamespaceTerminating(response) ? DONE : retry(errorMessageOf(response));
}
