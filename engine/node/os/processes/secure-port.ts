// The secure port of a Kubernetes component: it speaks only HTTPS, and lets anonymous clients read only its health.
// Source: kube-scheduler and kube-controller-manager 1.34.3, queried with curl.
import { HTTP_TO_HTTPS } from "../../../api/plain-http.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";

const PUBLIC_PATH = /^\/(?:healthz|livez|readyz|version\/?)$/;

/** Returns undefined for a request that reaches the component's handlers. */
export function refusalAtSecurePort(
  { isTls, path, headers, certificate }: Extract<Exchange, { readonly kind: "http" }>,
  latencyMillis: Millis,
): Answer | undefined {
  if (isTls !== true)
    return { kind: "http", status: 400, latencyMillis, body: HTTP_TO_HTTPS, head: ["HTTP/1.0 400 Bad Request"] };
  const [pathname] = path.split("?");
  if (PUBLIC_PATH.test(pathname) || headers?.["authorization"] !== undefined || certificate !== undefined)
    return undefined;
  const message = `forbidden: User "system:anonymous" cannot get path "${pathname}"`;
  const status = { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message, reason: "Forbidden" };
  const body = JSON.stringify({ ...status, details: {}, code: 403 }, undefined, 2);
  return { kind: "http", status: 403, latencyMillis, body };
}
