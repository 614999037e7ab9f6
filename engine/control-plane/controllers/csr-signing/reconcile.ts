// Follows kubernetes v1.36 pkg/controller/certificates/signer/signer.go; not modelled: signing a request that openssl
// could not have made, which gets a placeholder certificate.
import type { CertificateSigningRequest } from "../../../api/generated/stored.ts";
import { encodeBase64 } from "../../../foundations/formats/encoding/base64.ts";
import { type CertificateTemplate, issue, readRequestSubjectAndKey } from "../../../api/x509/certificate.ts";
import { CLUSTER_AUTHORITY } from "../../../api/x509/cluster-authority.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { printDate } from "../library/dates.ts";
import { CLEANUP_KEY_PREFIX, deleteIfExpired, scheduleCleanup } from "./clean.ts";
import { signingProblem } from "../library/signing-rules.ts";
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
import { signingRequests } from "../library/watched.ts";

/** Source: kube-controller-manager signs for these by default. */
const SIGNERS: readonly string[] = [
  "kubernetes.io/kube-apiserver-client",
  "kubernetes.io/kube-apiserver-client-kubelet",
  "kubernetes.io/kubelet-serving",
  "kubernetes.io/legacy-unknown",
];

/** Signs approved requests and deletes expired ones. */
export const csrSigning: Controller<null> = {
  name: "csr-signing",
  identity: "certificate-controller",
  workers: 5,
  memory: null,
  watches: [watch(signingRequests, ownKey)],
  sync: syncRequest,
};

function* syncRequest(name: string, situation: ControllerContext<null>): Sync {
  const { lister, now, epochMillis } = situation;
  if (name.startsWith(CLEANUP_KEY_PREFIX))
    return yield* deleteIfExpired(name.slice(CLEANUP_KEY_PREFIX.length), situation);
  const request = lister.get(signingRequests, name);
  if (request === undefined) return DONE;
  if (!shouldSign(request)) {
    yield* scheduleCleanup(request, situation);
    return DONE;
  }
  const problem = signingProblem(request);
  if (problem !== undefined) return yield* markFailed(request, problem, printDate(epochMillis + now));
  const certificate = certificateFor(request, epochMillis + now) ?? PLACEHOLDER_CERTIFICATE;
  const response = yield* writeStatus(request, { ...request.status, certificate });
  yield* recordNote({ reason: "CertificateSigned", object: { kind: "CertificateSigningRequest", name } });
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

function* markFailed(request: CertificateSigningRequest, message: string, lastUpdateTime: string): Sync {
  const failed = { type: "Failed", status: "True", reason: "SignerValidationFailure", message, lastUpdateTime };
  const conditions = [...(request.status?.conditions ?? []), failed];
  const response = yield* writeStatus(request, { ...request.status, conditions });
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

function writeStatus(
  request: CertificateSigningRequest,
  status: CertificateSigningRequest["status"],
): Sync<ApiResponse> {
  const target = { resource: signingRequests.resource, name: request.metadata.name, subresource: "status" };
  const kind = { apiVersion: "certificates.k8s.io/v1", kind: "CertificateSigningRequest" };
  return send(updateRequest(target, { ...request, ...kind, status }));
}

/** Source: signer.go: backdated by five minutes; --cluster-signing-duration, a year, unless a shorter time is asked for. */
const BACKDATE_MILLIS = 300_000;
const DURATION_SECONDS_MAX = 31_536_000;

/** Issues the certificate as base64-encoded PEM. Returns undefined if the request cannot be parsed. */
function certificateFor({ metadata, spec }: CertificateSigningRequest, now: number): string | undefined {
  const requested = readRequestSubjectAndKey(spec.request);
  if (requested === undefined) return undefined;
  const seconds = Math.min(spec.expirationSeconds ?? DURATION_SECONDS_MAX, DURATION_SECONDS_MAX);
  const claim: CertificateTemplate = {
    ...requested,
    serial: BigInt(`0x${(metadata.uid ?? "1").replaceAll("-", "")}`),
    from: now - BACKDATE_MILLIS,
    until: now + seconds * 1000,
    use: spec.usages?.includes("server auth") === true ? "server" : "client",
  };
  return encodeBase64(issue(claim, CLUSTER_AUTHORITY));
}

/** A base64-encoded PEM certificate block whose content is `not modelled`. */
const PLACEHOLDER_CERTIFICATE =
  "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCm5vdCBtb2RlbGxlZAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==";

function shouldSign({ spec, status }: CertificateSigningRequest): boolean {
  const conditions = status?.conditions ?? [];
  const isApproved = conditions.some(({ type }) => type === "Approved");
  const isRefused = conditions.some(({ type }) => type === "Denied" || type === "Failed");
  return isApproved && !isRefused && (status?.certificate ?? "") === "" && SIGNERS.includes(spec.signerName);
}
