import { generateKeyPairSync } from "node:crypto";
import { certificateName, CLUSTER_AUTHORITY, issueCertificate } from "@workbook/engine";

/** A certificate from the cluster's CA and its key, both in PEM. */
export interface Credentials {
  readonly certificate: string;
  readonly key: string;
}

const HOUR_MILLIS = 3_600_000;

/** How long the certificates last. Source: kubeadm, CertificateValidityPeriod, a year. */
const VALIDITY_DAYS = 365;

export interface CertificateHolder {
  readonly use: "client" | "server";
  readonly name: string;
  readonly groups?: readonly string[];
  readonly hosts?: readonly string[];
}

/** Generates a key and its certificate. Each served cluster gets new ones, so the repository stores none. */
export function credentialsFor({ use, name, groups = [], hosts = [] }: CertificateHolder): Credentials {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const now = Date.now();
  const claim = {
    use,
    hosts,
    subject: certificateName(name, groups),
    publicKey: [...publicKey.export({ type: "spki", format: "der" })],
    serial: BigInt(now),
    from: now - HOUR_MILLIS,
    until: now + VALIDITY_DAYS * 24 * HOUR_MILLIS,
  };
  const certificate = issueCertificate(claim, CLUSTER_AUTHORITY);
  return { certificate, key: privateKey.export({ type: "pkcs8", format: "pem" }) };
}
