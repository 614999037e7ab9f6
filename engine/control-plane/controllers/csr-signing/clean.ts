// Deletes expired CertificateSigningRequests.
// Follows kubernetes v1.36 pkg/controller/certificates/cleaner/cleaner.go, which shares the signer's service account.
import type { CertificateSigningRequest } from "../../../api/generated/stored.ts";
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import { validUntil } from "../../../api/x509/certificate.ts";
import { deleteRequest } from "../../../api-client/requests.ts";
import { dateOf, parseDate } from "../library/dates.ts";
import { requeueAfter, DONE, isSuccess, send, type ControllerContext, type Sync, recordNote } from "../library/sync.ts";
import { signingRequests } from "../library/watched.ts";

const HOUR_MILLIS = 3_600_000;

/** The prefix of a cleanup key in the work queue. The request's name follows it. */
export const CLEANUP_KEY_PREFIX = "clean ";

/** Upstream scans all requests hourly. This schedules only the first hourly scan after the request expires. */
export function* scheduleCleanup(request: CertificateSigningRequest, situation: ControllerContext<null>): Sync<void> {
  const remainingMillis = expiryOf(request) - dateOf(situation);
  if (remainingMillis === Number.POSITIVE_INFINITY) return;
  const scanHour = Math.floor((situation.now + Math.max(remainingMillis, 0)) / HOUR_MILLIS) + 1;
  yield* requeueAfter(`${CLEANUP_KEY_PREFIX}${request.metadata.name}`, scanHour * HOUR_MILLIS - situation.now);
}

export function* deleteIfExpired(name: string, situation: ControllerContext<null>): Sync {
  const request = situation.lister.get(signingRequests, name);
  if (request === undefined) return DONE;
  if (expiryOf(request) >= dateOf(situation)) {
    yield* scheduleCleanup(request, situation);
    return DONE;
  }
  const response = yield* send(deleteRequest({ resource: signingRequests.resource, name }));
  if (isSuccess(response))
    yield* recordNote({ reason: "RequestCleaned", object: { kind: "CertificateSigningRequest", name } });
  return DONE;
}

/**
 * Returns when a request expires: after a day if pending, an hour after it is issued, denied or failed, or when its
 * certificate does.
 */
function expiryOf({ metadata, status }: CertificateSigningRequest): number {
  const { conditions = [], certificate = "" } = status ?? {};
  if (conditions.length === 0) return (parseDate(metadata.creationTimestamp) ?? 0) + 24 * HOUR_MILLIS;
  const decided = conditions.filter(({ type }) => type !== "Approved" || certificate !== "");
  const ends = decided.map(({ lastUpdateTime }) => (parseDate(lastUpdateTime) ?? 0) + HOUR_MILLIS);
  const until = certificate === "" ? undefined : validUntil(decodeBase64Text(certificate));
  return Math.min(...ends, until ?? Number.POSITIVE_INFINITY);
}
