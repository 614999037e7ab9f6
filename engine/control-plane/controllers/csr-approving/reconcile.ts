// After kubernetes v1.36 pkg/controller/certificates/approver/sarapprove.go.
import type { CertificateSigningRequest } from "../../../api/generated/stored.ts";
import { COMMON_NAME, readSigningRequest } from "../../../api/x509/signing-request.ts";
import { createRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { dateOf, printDate } from "../library/dates.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { signingProblem } from "../library/signing-rules.ts";
import { signingRequests } from "../library/watched.ts";

const SIGNER = "kubernetes.io/kube-apiserver-client-kubelet";

/** Approves the client certificates that kubelets ask for. */
export const csrApproving: Controller<null> = {
  name: "csr-approving",
  identity: "certificate-controller",
  workers: 5,
  memory: null,
  watches: [watch(signingRequests, ownKey)],
  sync: syncRequest,
};

function* syncRequest(name: string, situation: ControllerContext<null>): Sync {
  const request = situation.lister.get(signingRequests, name);
  if (request === undefined || !isPending(request) || signingProblem(request) !== undefined) return DONE;
  const isForRequester =
    readSigningRequest(request.spec.request)?.subject(COMMON_NAME).at(-1) === request.spec.username;
  for (const [permission, description] of isForRequester ? [SELF_NODE_CLIENT, NODE_CLIENT] : [NODE_CLIENT]) {
    const review = yield* send(createRequest({ resource: REVIEWS }, reviewOf(request, permission)));
    if (!isSuccess(review)) return retry(errorMessageOf(review));
    const { status } = review.body as { readonly status?: { readonly allowed?: boolean } };
    if (status?.allowed === true) return yield* approve(request, description, printDate(dateOf(situation)));
  }
  // The permission may be granted later.
  return retry("subject access review was not approved");
}

/**
 * The subresource to authorize and its word in the approval message: for a node's own certificate, and for any node's.
 */
const SELF_NODE_CLIENT = ["selfnodeclient", "self kubelet"] as const;
const NODE_CLIENT = ["nodeclient", "kubelet"] as const;

function* approve(request: CertificateSigningRequest, description: string, now: string): Sync {
  const message = `Auto approving ${description} client certificate after SubjectAccessReview.`;
  const condition = {
    type: "Approved",
    status: "True",
    reason: "AutoApproved",
    message,
    lastUpdateTime: now,
    lastTransitionTime: now,
  };
  const body = {
    ...request,
    apiVersion: "certificates.k8s.io/v1",
    kind: "CertificateSigningRequest",
    status: { ...request.status, conditions: [...(request.status?.conditions ?? []), condition] },
  };
  const target = { resource: signingRequests.resource, name: request.metadata.name, subresource: "approval" };
  const response = yield* send(updateRequest(target, body));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

/** Whether this is a kubelet client request that is neither approved nor denied. */
function isPending({ spec, status }: CertificateSigningRequest): boolean {
  return spec.signerName === SIGNER && (status?.certificate ?? "") === "" && (status?.conditions ?? []).length === 0;
}

const REVIEWS = { group: "authorization.k8s.io", version: "v1", plural: "subjectaccessreviews" };

function reviewOf(request: CertificateSigningRequest, subresource: string): unknown {
  const { username, uid, groups, extra } = request.spec;
  const resourceAttributes = {
    group: "certificates.k8s.io",
    resource: "certificatesigningrequests",
    verb: "create",
    subresource,
    version: "*",
  };
  return {
    kind: "SubjectAccessReview",
    apiVersion: "authorization.k8s.io/v1",
    metadata: {},
    spec: { user: username, uid, groups, extra, resourceAttributes },
  };
}
