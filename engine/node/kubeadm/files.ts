// The files that `kubeadm init` and `kubeadm join` write under /etc/kubernetes and /var/lib/kubelet/pki.
import { encodeBase64 } from "../../foundations/formats/encoding/base64.ts";
import { pem } from "../../api/x509/certificate.ts";
import { CLUSTER_AUTHORITY } from "../../api/x509/cluster-authority.ts";
import { integer, sequence } from "../../api/x509/der.ts";
import type { RuntimeSettings } from "../runtime-settings.ts";
import {
  AUTHORITIES,
  type AuthorityName,
  caCertificatePem,
  issueCertificate,
  CERTIFICATE_SPECS,
  type KubeadmCertificate,
  PKI,
  type NodeNameAndIp,
} from "./certificate-specs.ts";

type TextsByPath = Readonly<Record<string, string>>;

const { modulus, privateExponent } = CLUSTER_AUTHORITY.key;

/** The private key of every certificate. Not modeled: the primes, which OpenSSL also requires. */
export const PRIVATE_KEY: string = pem(
  "RSA PRIVATE KEY",
  sequence(integer(0n), integer(modulus), integer(65_537n), integer(privateExponent)),
);

export const PUBLIC_KEY: string = pem("PUBLIC KEY", CLUSTER_AUTHORITY.publicKey);

/** The files are created lazily. This directory exists once they have been. */
export const KUBELET_PKI = "/var/lib/kubelet/pki";
export const KUBELET_CERTIFICATE: string = `${KUBELET_PKI}/kubelet-client-current.pem`;

/** A kubeconfig either embeds its certificate or names a file that is rotated. */
interface Credentials {
  readonly user: string;
  readonly certificate: string | { readonly path: string };
}

/** @param installedAt when kubeadm ran, in milliseconds since 1970 */
export function kubeadmFiles(settings: RuntimeSettings, installedAt: number): TextsByPath {
  const isControlPlane = Object.hasOwn(settings.daemons ?? {}, "kube-apiserver");
  return {
    ...filesOfNode(settings, installedAt),
    ...(isControlPlane ? filesOfControlPlane(settings, installedAt) : {}),
  };
}

function serverOf({ network, node }: RuntimeSettings): string {
  return `https://${network?.apiServer ?? node.ip}:6443`;
}

function filesOfNode(settings: RuntimeSettings, installedAt: number): TextsByPath {
  const { name } = settings.node;
  const { ageMillis = 0, odd } = settings.certificates ?? {};
  return kubeletFiles(
    { name, server: serverOf(settings) },
    installedAt - (odd?.[name]?.ageMillis ?? ageMillis % ROTATION_PERIOD_MILLIS),
  );
}

/** @param from the date of the kubelet's certificate */
export function kubeletFiles(
  { name, server }: { readonly name: string; readonly server: string },
  from: number,
): TextsByPath {
  const commonName = `system:node:${name}`;
  const kind = { authority: "ca", use: "client", organization: "system:nodes" } as const;
  const kubelet = { user: commonName, certificate: { path: KUBELET_CERTIFICATE } };
  return {
    [`${PKI}/ca.crt`]: caCertificatePem("ca"),
    "/etc/kubernetes/kubelet.conf": kubeconfigText(server, kubelet),
    [KUBELET_CERTIFICATE]: issueCertificate(kind, { commonName, hosts: [], from }) + PRIVATE_KEY,
  };
}

function filesOfControlPlane(settings: RuntimeSettings, installedAt: number): TextsByPath {
  const { ageMillis = 0, odd } = settings.certificates ?? {};
  const files: Record<string, string> = { [`${PKI}/sa.key`]: PRIVATE_KEY, [`${PKI}/sa.pub`]: PUBLIC_KEY };
  for (const name of Object.keys(AUTHORITIES) as readonly AuthorityName[]) {
    const { path } = AUTHORITIES[name];
    files[`${path}.crt`] = caCertificatePem(name);
    files[`${path}.key`] = PRIVATE_KEY;
  }
  for (const spec of CERTIFICATE_SPECS) {
    const { ageMillis: age = ageMillis, authority = spec.authority, hosts } = odd?.[spec.name] ?? {};
    const overrides = hosts === undefined ? { authority } : { authority, hosts: () => hosts };
    const options = { place: settings.node, server: serverOf(settings), from: installedAt - age };
    Object.assign(files, certificateFiles({ ...spec, ...overrides }, options));
  }
  return files;
}

/**
 * The kubelet rotates its certificate after 80% of its lifetime. Source: client-go util/certificate,
 * nextRotationDeadline: 70 to 90%.
 */
const ROTATION_PERIOD_MILLIS: number = 292 * 86_400_000;

/** Issues a certificate and returns its files: a kubeconfig, or a .crt and a .key. */
export function certificateFiles(
  spec: Omit<KubeadmCertificate, "hosts"> & Pick<Partial<KubeadmCertificate>, "hosts">,
  options: { readonly place: NodeNameAndIp; readonly server: string; readonly from: number },
): TextsByPath {
  const { place, server, from } = options;
  const commonName = spec.commonName(place);
  const certificate = issueCertificate(spec, { commonName, hosts: spec.hosts?.(place) ?? [], from });
  if (spec.path.endsWith(".conf")) return { [spec.path]: kubeconfigText(server, { user: commonName, certificate }) };
  return { [`${spec.path}.crt`]: certificate, [`${spec.path}.key`]: PRIVATE_KEY };
}

/** Source: kubeadm 1.34.3 `init phase kubeconfig all`. */
export function kubeconfigText(server: string, { user, certificate }: Credentials): string {
  const context = `${user}@kubernetes`;
  const credentials =
    typeof certificate === "string"
      ? [`client-certificate-data: ${encodeBase64(certificate)}`, `client-key-data: ${encodeBase64(PRIVATE_KEY)}`]
      : [`client-certificate: ${certificate.path}`, `client-key: ${certificate.path}`];
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(caCertificatePem("ca"))}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${context}
current-context: ${context}
kind: Config
users:
- name: ${user}
  user:
    ${credentials.join("\n    ")}
`;
}
