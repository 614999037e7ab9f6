// Issues and verifies service account tokens, and verifies static and bootstrap tokens.
// Follows kubernetes v1.36 pkg/serviceaccount (claims.go, jwt.go); not modeled: RSA (a keyed digest stands for the signature).
import { digestOf } from "../../../foundations/kernel/digest.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import type { Secret } from "../../../api/generated/types.ts";
import type { ObjectMeta } from "../../../api/object.ts";
import { decodeBase64, encodeBase64 } from "../../../foundations/formats/encoding/base64.ts";
import { parseTime } from "../../../foundations/formats/time.ts";
import type { User } from "../registry/strategy.ts";
import { collectionAt, type ServerState, timeOf, type ServerTurn } from "../state.ts";

/** Source: kubeadm --service-account-issuer. */
export const ISSUER = "https://kubernetes.default.svc.cluster.local";

/** The JWT claims of a service account token. Times are seconds since 1970. */
export interface TokenClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly "kubernetes.io": {
    readonly namespace: string;
    readonly serviceaccount: { readonly name: string; readonly uid: string };
    readonly pod?: { readonly name: string; readonly uid: string };
    readonly node?: { readonly name: string; readonly uid: string };
    readonly secret?: { readonly name: string; readonly uid: string };
  };
  readonly nbf: number;
  readonly sub: string;
}

/** The key is named by the SHA-256 of its public half. Source: pkg/serviceaccount/jwt.go keyIDFromPublicKey. */
export const TOKEN_HEADER = { alg: "RS256", kid: "le_d9JAViyqXAoKF9jN1Y0NL05AO-mZ3XzIu7c-pQsQ" } as const;

const HEADER = encodeSegment(TOKEN_HEADER);

/** A JSON Web Token with these claims. */
export function signToken(claims: TokenClaims): string {
  const body = `${HEADER}.${encodeSegment(claims)}`;
  return `${body}.${signature(body)}`;
}

function encodeSegment(value: unknown): string {
  return urlSafe(encodeBase64(JSON.stringify(value)));
}

/** Converts base64 to unpadded base64url. */
export function urlSafe(base64: string): string {
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Simulates a signature with a keyed digest that is as long as an RSA-2048 signature. */
function signature(body: string): string {
  const digest = digestOf(`service-account-key ${body}`);
  let text = "";
  for (let block = 0; block < 16; block++) text += digestOf(`service-account-key ${String(block)} ${digest}`);
  return urlSafe(encodeBase64(text));
}

/** The claims of a token that was signed here. */
function claimsOf(token: string): TokenClaims | undefined {
  const [header, payload = "", tokenSignature = ""] = token.split(".");
  if (signature(`${header}.${payload}`) !== tokenSignature) return undefined;
  const base64 = payload.replaceAll("-", "+").replaceAll("_", "/");
  return JSON.parse(decodeBase64(base64.padEnd(Math.ceil(base64.length / 4) * 4, "="))) as TokenClaims;
}

/** The audiences of which a token needs one to be accepted by this server. */
export function audiencesOf({ settings }: ServerState): readonly string[] {
  return settings.access?.audiences ?? [ISSUER];
}

/** A token's user and those of the wanted audiences that it is valid for, or why it is invalid. */
export type TokenResult = { readonly user: User; readonly audiences: readonly string[] } | { readonly error: string };

const INVALID = "invalid bearer token";

export function userOfToken(turn: ServerTurn, token: string): User | undefined {
  const result = verifyToken(turn, token, audiencesOf(turn.state));
  return "user" in result ? result.user : undefined;
}

export function verifyToken(turn: ServerTurn, token: string, wanted: readonly string[]): TokenResult {
  const claims = claimsOf(token);
  // A token that names no audience is valid for the server's own.
  const audiences = wanted.filter((audience) => (claims?.aud ?? audiencesOf(turn.state)).includes(audience));
  if (claims === undefined) {
    const user = userOfOpaqueToken(turn, token);
    return user === undefined || audiences.length === 0 ? { error: INVALID } : { user, audiences };
  }
  const list = (names: readonly string[]): string => `["${names.join('" "')}"]`;
  const problem =
    audiences.length === 0
      ? `token audiences ${list(claims.aud)} is invalid for the target audiences ${list(wanted)}`
      : validityProblem(turn, claims);
  return problem === undefined ? { user: userOfClaims(claims), audiences } : { error: `[${INVALID}, ${problem}]` };
}

function userOfOpaqueToken(turn: ServerTurn, token: string): User | undefined {
  const { staticTokens, refusesBootstrapTokens } = turn.state.settings.access ?? {};
  const line = staticTokens?.findLast((candidate) => candidate.token === token);
  if (line !== undefined) return { name: line.name, uid: line.uid, groups: [...line.groups, "system:authenticated"] };
  return BOOTSTRAP_TOKEN.test(token) && refusesBootstrapTokens !== true ? userOfBootstrapToken(turn, token) : undefined;
}

/** A token outlives the deletion timestamp of its object by this much. Source: pkg/serviceaccount/claims.go. */
const LEEWAY_MILLIS = 60_000;

/** A token ends with its ServiceAccount and with the object that it is bound to. */
function validityProblem({ state, moment }: ServerTurn, claims: TokenClaims): string | undefined {
  if (claims.exp * 1000 < timeOf(moment)) return "service account token has expired";
  const { namespace, serviceaccount, pod, node, secret } = claims["kubernetes.io"];
  const find = (prefix: string, name: string): ObjectMeta | undefined =>
    get(collectionAt(state, prefix).objects, prefix === "minions" ? name : `${namespace}/${name}`)?.metadata;
  if (find("serviceaccounts", serviceaccount.name) === undefined)
    return `serviceaccounts "${serviceaccount.name}" not found`;
  const references = {
    serviceaccounts: serviceaccount,
    pods: pod,
    secrets: secret,
    minions: pod === undefined ? node : undefined,
  };
  const isGone = Object.entries(references).some(([prefix, reference]) => {
    if (reference === undefined) return false;
    const { uid, deletionTimestamp = "" } = find(prefix, reference.name) ?? {};
    return uid !== reference.uid || (parseTime(deletionTimestamp) ?? Infinity) < timeOf(moment) - LEEWAY_MILLIS;
  });
  return isGone ? "service account token has been invalidated" : undefined;
}

function userOfClaims(claims: TokenClaims): User {
  const { namespace, serviceaccount, pod, node } = claims["kubernetes.io"];
  const { uid } = serviceaccount;
  const extra: Record<string, readonly string[]> = {
    "authentication.kubernetes.io/credential-id": [`JTI=${claims.jti}`],
  };
  if (node !== undefined) {
    extra["authentication.kubernetes.io/node-name"] = [node.name];
    extra["authentication.kubernetes.io/node-uid"] = [node.uid];
  }
  if (pod !== undefined) {
    extra["authentication.kubernetes.io/pod-name"] = [pod.name];
    extra["authentication.kubernetes.io/pod-uid"] = [pod.uid];
  }
  const groups = ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"];
  return { name: claims.sub, uid, groups, extra };
}

const BOOTSTRAP_TOKEN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/;

/** Source: plugin/pkg/auth/authenticator/token/bootstrap/bootstrap.go. */
function userOfBootstrapToken({ state, moment }: ServerTurn, token: string): User | undefined {
  const [id, secret = ""] = token.split(".");
  const found = get(collectionAt(state, "secrets").objects, `kube-system/bootstrap-token-${id}`) as Secret | undefined;
  const read = (key: string): string => decodeBase64(found?.data?.[key] ?? "");
  const isExpired = (parseTime(read("expiration")) ?? Infinity) < timeOf(moment);
  if (read("token-secret") !== secret || read("usage-bootstrap-authentication") !== "true" || isExpired)
    return undefined;
  const extra = read("auth-extra-groups")
    .split(",")
    .filter((group) => group !== "");
  return { name: `system:bootstrap:${id}`, groups: ["system:bootstrappers", ...extra, "system:authenticated"] };
}
