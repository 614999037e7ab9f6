// After kubernetes v1.36 pkg/controller/certificates/rootcacertpublisher/publisher.go.
import { AUTHORITY_CERTIFICATE } from "../../../api/x509/cluster-authority.ts";
import { createRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { isNamespaceTerminating } from "../library/pod-control.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { configMaps, namespaces } from "../library/watched.ts";

const NAME = "kube-root-ca.crt";

/** Publishes the cluster's CA certificate in every namespace. */
export const rootCaPublisher: Controller<null> = {
  name: "root-ca-publisher",
  identity: "root-ca-cert-publisher",
  workers: 1,
  memory: null,
  watches: [
    watch(configMaps, ({ after, before }) => {
      const configMap = after ?? before;
      const isRootCaChanged = configMap?.metadata.name === NAME && (before !== undefined || after === undefined);
      return { keys: isRootCaChanged ? [configMap.metadata.namespace] : [] };
    }),
    watch(namespaces, ({ after, key }) => ({
      keys: after !== undefined && after.status?.phase === "Active" ? [key] : [],
    })),
  ],
  sync: syncNamespace,
};

const DESCRIPTION =
  "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal " +
  "service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.";

function* syncNamespace(namespace: string, { lister }: ControllerContext<null>): Sync {
  const data = { "ca.crt": AUTHORITY_CERTIFICATE };
  const annotations = { "kubernetes.io/description": DESCRIPTION };
  const found = lister.get(configMaps, `${namespace}/${NAME}`);
  const target = { resource: configMaps.resource, namespace };
  if (found === undefined) {
    const body = { kind: "ConfigMap", apiVersion: "v1", metadata: { name: NAME, annotations }, data };
    const response = yield* send(createRequest(target, body));
    // A deleted or terminating namespace needs no ConfigMap.
    const isDone = isSuccess(response) || response.code === 404 || isNamespaceTerminating(response);
    return isDone ? DONE : retry(errorMessageOf(response));
  }
  const isUpToDate =
    found.data?.["ca.crt"] === data["ca.crt"] &&
    found.metadata.annotations?.["kubernetes.io/description"] === DESCRIPTION;
  if (isUpToDate) return DONE;
  const body = {
    ...found,
    metadata: { ...found.metadata, annotations: { ...found.metadata.annotations, ...annotations } },
    data,
  };
  const response = yield* send(updateRequest({ ...target, name: NAME }, body));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}
