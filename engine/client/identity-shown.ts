import type { ApiRequest, Identity } from "../api/wire.ts";
import { identityIn } from "../api/x509/certificate.ts";
import { CLUSTER_AUTHORITY } from "../api/x509/cluster-authority.ts";
import type { ClientCertificate } from "./command.ts";
import type { Caller } from "./requests.ts";

interface Proof {
  readonly client: ClientCertificate | undefined;
  readonly caller: Caller;
  readonly clock: { readonly epochMillis: number; readonly now: number };
}

/** Whom the server sees behind the request of a command. Who shows a token and no certificate is known by nothing else. */
export function identityShown({ headers }: ApiRequest, { client, caller, clock }: Proof): Identity | undefined {
  if (client === undefined) return headers?.["authorization"] === undefined ? caller.identity : undefined;
  return identityIn(client.certificate, CLUSTER_AUTHORITY, clock.epochMillis + clock.now) ?? REJECTED;
}

/** The server treats a certificate from another authority as it treats an expired one: with 401. */
const REJECTED: Identity = { user: "", groups: [], isExpired: true };
