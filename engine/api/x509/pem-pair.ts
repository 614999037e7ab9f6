import { readCertificate } from "./read-certificate.ts";

/** Source: Go crypto/tls X509KeyPair. */
export function keyPairProblem(certificate: string, key: string): string | undefined {
  if (readCertificate(certificate) === undefined)
    return certificate.includes("PRIVATE KEY-----")
      ? "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched"
      : "tls: failed to find any PEM data in certificate input";
  if (key.includes("PRIVATE KEY-----")) return undefined;
  return key.includes("-----BEGIN CERTIFICATE-----")
    ? "tls: found a certificate rather than a key in the PEM for the private key"
    : "tls: failed to find any PEM data in key input";
}
