// Deletes expired bootstrap tokens. Follows kubernetes v1.36 `pkg/controller/bootstrap/tokencleaner.go`. Upstream runs
// a separate controller as `token-cleaner`; here the token controller does it, because it already watches Secrets.
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import type { Secret } from "../../../api/generated/stored.ts";
import { deleteRequest } from "../../../api-client/requests.ts";
import { dateOf, parseDate } from "../library/dates.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  retry,
  sendAs,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { secrets } from "../library/watched.ts";

/** Whether the Secret holds a token that lets a node join the cluster. */
export function isBootstrapToken({ type, metadata }: Secret): boolean {
  return type === "bootstrap.kubernetes.io/token" && metadata.namespace === "kube-system";
}

/** Deletes the token, or requeues it until it expires. An invalid expiration counts as expired. */
export function* deleteTokenIfExpired({ metadata, data }: Secret, situation: ControllerContext<null>): Sync {
  const { namespace, name, uid } = metadata;
  const expiration = decodeBase64Text(data?.["expiration"] ?? "");
  if (expiration === "") return DONE;
  const remainingMillis = (parseDate(expiration) ?? 0) - dateOf(situation);
  if (remainingMillis > 0) {
    yield* requeueAfter(`${namespace}/${name}`, remainingMillis);
    return DONE;
  }
  const response = yield* sendAs(
    "token-cleaner",
    deleteRequest({ resource: secrets.resource, namespace, name }, { preconditions: { uid } }),
  );
  return isSuccess(response) || response.code === 404 || response.code === 409 ? DONE : retry(errorMessageOf(response));
}
