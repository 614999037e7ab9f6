// After kubernetes v1.36 pkg/controller/serviceaccount/tokens_controller.go; not modelled: the claims of legacy tokens (the token comes from the API server's own
// TokenRequest and ends after 136 years), finalizers, the cleaner of unused tokens.
import { encodeBase64 } from "../../../foundations/formats/encoding/base64.ts";
import type { Secret, ServiceAccount } from "../../../api/generated/stored.ts";
import { deleteRequest, pathOf, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, listen, watch } from "../controller.ts";
import {
  DONE,
  isSuccess,
  objectOf,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { deleteTokenIfExpired, isBootstrapToken } from "./bootstrap-token.ts";
import { signClusterInfo } from "./cluster-info.ts";
import { configMaps, secrets, serviceAccounts } from "../library/watched.ts";

/** The queue key that triggers signing cluster-info. */
const SIGN_KEY = "sign";

const TYPE = "kubernetes.io/service-account-token";
const NAME_ANNOTATION = "kubernetes.io/service-account.name";
const UID_ANNOTATION = "kubernetes.io/service-account.uid";

/** The longest lifetime that a TokenRequest allows: 2^32 seconds. */
const TOKEN_LIFETIME_SECONDS = 4_294_967_296;

/** Populates service account token Secrets, and deletes those whose account no longer exists. */
export const serviceAccountToken: Controller<null> = {
  name: "service-account-token",
  identity: "kube-controller-manager",
  workers: 1,
  memory: null,
  watches: [
    watch(secrets, ({ before, after, key }) => {
      const secret = after ?? before;
      if (secret !== undefined && isBootstrapToken(secret)) return { keys: [key, SIGN_KEY] };
      const { type, metadata } = secret ?? { metadata: {} };
      // The queue key of a deleted Secret also carries the name of its account.
      const accountSuffix = after === undefined ? ` ${metadata.annotations?.[NAME_ANNOTATION] ?? ""}` : "";
      return { keys: type === TYPE ? [key + accountSuffix] : [] };
    }),
    watch(serviceAccounts, ({ before, after }, { lister }) => {
      const account = after ?? before;
      if (account === undefined || (before !== undefined && after !== undefined)) return { keys: [] };
      const tokenSecrets = lister.list(secrets).filter((secret) => isTokenOf(secret, account));
      return { keys: tokenSecrets.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`) };
    }),
    listen(configMaps),
  ],
  sync: syncSecret,
};

function isTokenOf(secret: Secret, account: ServiceAccount): boolean {
  const { namespace, annotations = {} } = secret.metadata;
  return (
    secret.type === TYPE &&
    namespace === account.metadata.namespace &&
    annotations[NAME_ANNOTATION] === account.metadata.name
  );
}

function* syncSecret(queueKey: string, situation: ControllerContext<null>): Sync {
  if (queueKey === SIGN_KEY) return yield* signClusterInfo(situation);
  const { lister } = situation;
  const [key, accountName] = queueKey.split(" ");
  if (accountName !== undefined)
    return yield* removeSecretReference(key, lister.get(serviceAccounts, `${key.split("/")[0]}/${accountName}`));
  const secret = lister.get(secrets, key);
  if (secret === undefined) return DONE;
  if (isBootstrapToken(secret)) return yield* deleteTokenIfExpired(secret, situation);
  const { namespace, annotations = {} } = secret.metadata;
  const account = lister.get(serviceAccounts, `${namespace}/${annotations[NAME_ANNOTATION] ?? ""}`);
  const expectedUid = annotations[UID_ANNOTATION] ?? account?.metadata.uid;
  if (account === undefined || expectedUid !== account.metadata.uid) return yield* deleteSecret(secret);
  const caCertificate = lister.get(configMaps, `${namespace}/kube-root-ca.crt`)?.data?.["ca.crt"];
  if (caCertificate === undefined) return retry("the certificate of the cluster is not published yet");
  return yield* populateSecret(secret, account, caCertificate);
}

/** Removes a deleted Secret from its account's `secrets` list. */
function* removeSecretReference(key: string, account: ServiceAccount | undefined): Sync {
  const remaining = account?.secrets?.filter(({ name }) => name !== key.split("/")[1]);
  if (account === undefined || remaining?.length === account.secrets?.length) return DONE;
  const { namespace, name } = account.metadata;
  const body = { ...account, apiVersion: "v1", kind: "ServiceAccount", secrets: remaining };
  const response = yield* send(updateRequest({ resource: serviceAccounts.resource, namespace, name }, body));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function* deleteSecret({ metadata: { namespace, name, uid } }: Secret): Sync {
  const target = { resource: secrets.resource, namespace, name };
  const response = yield* send(deleteRequest(target, uid === undefined ? {} : { preconditions: { uid } }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function* populateSecret(secret: Secret, account: ServiceAccount, caCertificate: string): Sync {
  const { namespace, name, annotations = {} } = secret.metadata;
  const { data = {} } = secret;
  const desired = { "ca.crt": encodeBase64(caCertificate), namespace: encodeBase64(namespace) };
  const isUpToDate = data["ca.crt"] === desired["ca.crt"] && data["namespace"] === desired.namespace;
  if (isUpToDate && data["token"] !== undefined && annotations[UID_ANNOTATION] !== undefined) return DONE;
  const accountTarget = { resource: serviceAccounts.resource, namespace, name: account.metadata.name };
  const body = {
    kind: "TokenRequest",
    apiVersion: "authentication.k8s.io/v1",
    spec: { expirationSeconds: TOKEN_LIFETIME_SECONDS },
  };
  const issued = yield* send({ method: "POST", path: pathOf({ ...accountTarget, subresource: "token" }), body });
  if (!isSuccess(issued)) return retry(errorMessageOf(issued));
  const { token } = objectOf<{ readonly metadata: object; readonly status: { readonly token: string } }>(issued).status;
  const filled = {
    ...secret,
    metadata: { ...secret.metadata, annotations: { ...annotations, [UID_ANNOTATION]: account.metadata.uid } },
    data: { ...data, ...desired, token: data["token"] ?? encodeBase64(token) },
  };
  const response = yield* send(updateRequest({ resource: secrets.resource, namespace, name }, filled));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
