// Selects the proxy's certificate by Server Name Indication (RFC 6066).
import { issue, nameOf } from "../../api/x509/certificate.ts";
import { AUTHORITY_CLAIM, CLUSTER_AUTHORITY } from "../../api/x509/cluster-authority.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { matchesWildcardHost, managedIngresses } from "./ingress-rules.ts";
import { certificateIn, matchesHostname, managedGateways } from "./listeners.ts";

/**
 * Returns the certificate configured for a host. Undefined means the proxy's self-signed default, which no client
 * trusts.
 */
export function certificateFor(host: string, lister: Lister): string | undefined {
  const gatewaySecrets = managedGateways(lister).flatMap(({ metadata, spec }) =>
    spec.listeners
      .filter(({ hostname }) => hostname === undefined || matchesHostname(host, hostname))
      .flatMap(({ tls }) => tls?.certificateRefs ?? [])
      .map(({ name }) => `${metadata.namespace}/${name}`),
  );
  const ingressSecrets = managedIngresses(lister).flatMap(({ metadata, spec }) =>
    (spec.tls ?? [])
      .filter(
        ({ hosts = [] }) =>
          hosts.length === 0 || hosts.some((tlsHost) => tlsHost === host || matchesWildcardHost(host, tlsHost)),
      )
      .map(({ secretName = "" }) => `${metadata.namespace}/${secretName}`),
  );
  return [...gatewaySecrets, ...ingressSecrets]
    .map((key) => certificateIn(lister, key))
    .find((certificate) => certificate !== undefined);
}

/** The self-signed certificate for a host that has none. Its signature is not simulated. */
export function defaultCertificate(): string {
  const issuer = { ...CLUSTER_AUTHORITY, subject: nameOf("ingress-controller default certificate") };
  return issue({ ...AUTHORITY_CLAIM, ...issuer, use: "server", hosts: ["ingress.invalid"] }, issuer, () => [0]);
}
