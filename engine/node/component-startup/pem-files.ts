// Checks the PEM files that a component is given. kubeadm's files share one key, so any private key matches any
// certificate.
import { isSameName, readCertificate } from "../../api/x509/read-certificate.ts";
import { type AuthorityName, caCertificatePem } from "../kubeadm/certificate-specs.ts";

/** Whether the text is the certificate of the named CA. */
export function isCaCertificate(text: string, name: AuthorityName): boolean {
  const certificate = readCertificate(text);
  const authority = readCertificate(caCertificatePem(name));
  return certificate !== undefined && authority !== undefined && isSameName(certificate.subject, authority.subject);
}

export function isIssuedBy(text: string, name: AuthorityName): boolean {
  const certificate = readCertificate(text);
  const authority = readCertificate(caCertificatePem(name));
  return certificate !== undefined && authority !== undefined && isSameName(certificate.issuer, authority.subject);
}
