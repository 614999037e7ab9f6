// `kubeadm token`, after kubeadm 1.34.3.
import type { Secret } from "../../api/generated/types.ts";
import { CLUSTER_AUTHORITY } from "../../api/x509/cluster-authority.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";
import { decodeBase64Text, encodeBase64 } from "../../foundations/formats/encoding/base64.ts";
import { sha256 } from "../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../foundations/formats/encoding/utf8.ts";
import { humanDuration, parseTime, rfc3339 } from "../../foundations/formats/time.ts";
import { fail, joinLines, type ToolResult, stdoutResult } from "../../foundations/posix/tool.ts";
import { type KubeadmInvocation, kubeadmError, table } from "./kubeadm-certs.ts";
import { ADMINISTRATOR, clientOf, getObject } from "./cluster.ts";

export const SECRETS = "/api/v1/namespaces/kube-system/secrets";
export const CA_CERT_HASH: string = `sha256:${sha256(CLUSTER_AUTHORITY.publicKey)}`;
export const NODE_BOOTSTRAP_GROUP = "system:bootstrappers:kubeadm:default-node-token";

/** The fields of a token that lets a node join. */
export const JOIN_TOKEN_FIELDS: Readonly<Record<string, string>> = {
  "auth-extra-groups": NODE_BOOTSTRAP_GROUP,
  "usage-bootstrap-authentication": "true",
  "usage-bootstrap-signing": "true",
};

export function createToken(invocation: KubeadmInvocation): ToolResult {
  const {
    has,
    value,
    operands: [token = newToken(invocation)],
    site,
  } = invocation;
  const ttl = parseDuration(value("ttl") ?? "24h");
  if (ttl.kind !== "duration")
    return kubeadmError(`invalid argument "${value("ttl")}" for "--ttl" flag: ${ttl.message}`);
  const problem = tokenProblem(token);
  if (problem !== undefined) return problem;
  const id = token.slice(0, 6);
  if (getObject(clientOf(invocation), `${SECRETS}/bootstrap-token-${id}`) !== undefined)
    return kubeadmError(`a token with id "${id}" already exists`);
  const description = value("description");
  const key = value("certificate-key");
  const fields = { ...JOIN_TOKEN_FIELDS, ...(description === undefined ? {} : { description }) };
  if (storeToken(invocation, token, ttl.millis, fields) === undefined)
    return fail("workbook: the API server did not create the token. kubeadm's real error message is not simulated.");
  if (!has("print-join-command")) return stdoutResult(`${token}\n`);
  const controlPlaneFlags = key === undefined ? "" : `--control-plane --certificate-key ${key}`;
  return stdoutResult(
    `kubeadm join ${site.server.replace("https://", "")} --token ${token} --discovery-token-ca-cert-hash ${CA_CERT_HASH} ${controlPlaneFlags}\n`,
  );
}

export function tokenProblem(token: string): ToolResult | undefined {
  return /^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token)
    ? undefined
    : kubeadmError(`the bootstrap token "${token}" was not of the form ${TOKEN_FORMS.replace(/ or .*/, "")}`);
}

/** The metadata of the new Secret, or undefined if it could not be created. */
export function storeToken(
  { apiAccess }: KubeadmInvocation,
  token: string,
  ttlMillis: number,
  fields: Readonly<Record<string, string>>,
): Secret["metadata"] | undefined {
  const [id, secret = ""] = token.split(".");
  const data = {
    "token-id": id,
    "token-secret": secret,
    ...(ttlMillis === 0 ? {} : { expiration: rfc3339(apiAccess.startedAt + ttlMillis) }),
    ...fields,
  };
  const body = {
    apiVersion: "v1",
    kind: "Secret",
    type: "bootstrap.kubernetes.io/token",
    metadata: { name: `bootstrap-token-${id}`, namespace: "kube-system" },
    data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, encodeBase64(value)])),
  };
  const response = apiAccess.request({ method: "POST", path: SECRETS, body }, ADMINISTRATOR);
  return response?.code === 201 ? (response.body as Secret).metadata : undefined;
}

/** Source: kubeadm cmd/token.go, RunDeleteTokens. */
export function deleteTokens({ operands: tokens, apiAccess }: KubeadmInvocation): ToolResult {
  if (tokens.length === 0)
    return kubeadmError(`missing argument; 'token delete' is missing token of form ${TOKEN_FORMS}`);
  let stdout = "";
  for (const token of tokens) {
    const [, id] = /^([a-z0-9]{6})(?:\.[a-z0-9]{16})?$/.exec(token) ?? [];
    if (id === undefined) return { ...kubeadmError(`given token didn't match pattern ${TOKEN_FORMS}`), stdout };
    const response = apiAccess.request({ method: "DELETE", path: `${SECRETS}/bootstrap-token-${id}` }, ADMINISTRATOR);
    const { message = "" } = (response?.body ?? {}) as { readonly message?: string };
    if (response?.code !== 200)
      return { ...kubeadmError(`failed to delete bootstrap token "${id}": ${message}`), stdout };
    stdout += `bootstrap token "${id}" deleted\n`;
  }
  return stdoutResult(stdout);
}

const TOKEN_FORMS = String.raw`"\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z" or "\\A([a-z0-9]{6})\\z"`;

export function newToken({ context, apiAccess }: KubeadmInvocation, purpose = ""): string {
  const digits = sha256(utf8(`${context.hostname} ${apiAccess.startedAt} ${apiAccess.random}${purpose}`));
  return `${digits.slice(0, 6)}.${digits.slice(6, 22)}`;
}

export function listTokens(invocation: KubeadmInvocation): ToolResult {
  const query = { fieldSelector: "type=bootstrap.kubernetes.io/token" };
  const { items = [] } = getObject<{ readonly items: readonly Secret[] }>(clientOf(invocation), SECRETS, query) ?? {};
  const rows = items.map(({ data = {} }) => {
    const read = (key: string): string => decodeBase64Text(data[key] ?? "");
    const expiration = read("expiration");
    const remainingMillis = (parseTime(expiration) ?? 0) - invocation.apiAccess.startedAt;
    const validity =
      expiration === ""
        ? ["<forever>", "<never>"]
        : [remainingMillis < 0 ? "<invalid>" : humanDuration(remainingMillis), expiration];
    const usages = ["authentication", "signing"].filter((usage) => read(`usage-bootstrap-${usage}`) === "true");
    const others = [usages.join(","), read("description"), read("auth-extra-groups")].map((text) => text || "<none>");
    return [`${read("token-id")}.${read("token-secret")}`, ...validity, ...others];
  });
  if (rows.length === 0) return stdoutResult("");
  return stdoutResult(
    joinLines(table([["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], ...rows])),
  );
}
