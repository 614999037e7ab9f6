// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/filters (authentication.go); not modeled: OIDC, webhooks, request headers of a proxy.
import type { ApiRequest, Identity } from "../../../api/wire.ts";
import { digestOf } from "../../../foundations/kernel/digest.ts";
import type { User } from "../registry/strategy.ts";

export const ANONYMOUS: User = { name: "system:anonymous", groups: ["system:unauthenticated"] };

export const AUTHENTICATED = "system:authenticated";

/** Caches the user of each connection's immutable identity. */
const users = new WeakMap<Identity, User>();

/** Returns a client certificate's user, or the anonymous user if there is no certificate. */
export function userOfIdentity(identity: Identity | undefined): User {
  if (identity === undefined) return ANONYMOUS;
  const cached = users.get(identity);
  if (cached !== undefined) return cached;
  const { user, groups } = identity;
  const extra = { "authentication.kubernetes.io/credential-id": [`X509SHA256=${fingerprint(identity)}`] };
  const result: User = {
    name: user,
    groups: groups.includes(AUTHENTICATED) ? groups : [...groups, AUTHENTICATED],
    extra,
  };
  users.set(identity, result);
  return result;
}

/** Simulates the SHA-256 fingerprint of the client's certificate. */
function fingerprint(identity: Identity): string {
  return ["0", "1", "2", "3"].map((block) => digestOf([block, identity])).join("");
}

/** The token of an `authorization` header. */
export function bearerToken(request: ApiRequest): string | undefined {
  const header = request.headers?.["authorization"];
  if (header === undefined) return undefined;
  const [scheme, token = ""] = header.trim().split(" ");
  return scheme.toLowerCase() === "bearer" && token !== "" ? token : undefined;
}
