// Signs the cluster-info ConfigMap. Follows kubernetes v1.36 `pkg/controller/bootstrap/bootstrapsigner.go` and
// cluster-bootstrap token/jws. Upstream runs a separate controller. Here, signing happens when a token changes, not
// when the ConfigMap is edited.
import type { Secret } from "../../../api/generated/stored.ts";
import { decodeBase64Text, encodeBytes } from "../../../foundations/formats/encoding/base64.ts";
import { hmacSha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import { dateOf, parseDate } from "../library/dates.ts";
import { isSame } from "../library/edit.ts";
import { DONE, isSuccess, retry, sendAs, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { configMaps, secrets } from "../library/watched.ts";
import { isBootstrapToken } from "./bootstrap-token.ts";

const PREFIX = "jws-kubeconfig-";

/** Adds one signature per bootstrap token, so that a joining node can verify the cluster's identity. */
export function* signClusterInfo(situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  const found = lister.get(configMaps, "kube-public/cluster-info");
  const content = found?.data?.["kubeconfig"];
  if (found === undefined || content === undefined) return DONE;
  const data: Record<string, string> = {};
  for (const [key, value] of Object.entries(found.data ?? {})) if (!key.startsWith(PREFIX)) data[key] = value;
  for (const secret of lister.list(secrets, "kube-system")) {
    if (!isBootstrapToken(secret) || !isUsableForSigning(secret, dateOf(situation))) continue;
    const id = readSecretValue(secret, "token-id");
    data[`${PREFIX}${id}`] = signatureOf(content, id, readSecretValue(secret, "token-secret"));
  }
  if (isSame(data, found.data)) return DONE;
  const target = { resource: configMaps.resource, namespace: "kube-public", name: "cluster-info" };
  const response = yield* sendAs(
    "bootstrap-signer",
    updateRequest(target, { ...found, apiVersion: "v1", kind: "ConfigMap", data }),
  );
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function readSecretValue({ data }: Secret, key: string): string {
  return decodeBase64Text(data?.[key] ?? "");
}

function isUsableForSigning(secret: Secret, date: number): boolean {
  const expiration = readSecretValue(secret, "expiration");
  const isExpired = expiration !== "" && (parseDate(expiration) ?? 0) <= date;
  return readSecretValue(secret, "usage-bootstrap-signing") === "true" && !isExpired;
}

/** A JSON Web Signature without its payload (RFC 7515, appendix F). */
export function signatureOf(content: string, id: string, secret: string): string {
  const [header, payload] = [`{"alg":"HS256","kid":"${id}"}`, content].map((text) => base64Url(utf8(text)));
  return `${header}..${base64Url(hmacSha256(utf8(secret), utf8(`${header}.${payload}`)))}`;
}

function base64Url(bytes: readonly number[]): string {
  return encodeBytes(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
