// The certificates of a node that kubeadm has set up. Few worlds use them, so the page loads this module on demand.
import type { HostNames } from "../../api/x509/host-names.ts";
import { startComponent } from "./component-start.ts";
import { withEtcdData } from "./etcd-data.ts";
import { healthPortEffects } from "./health-ports.ts";
import { manifestNotices } from "./manifest-notices.ts";
import { kubeletLaunch } from "./kubelet-launch.ts";
import { type Certificate, readCertificate } from "../../api/x509/read-certificate.ts";
import { verificationError } from "../../api/x509/trust.ts";
import type { Effect, Millis, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { RuntimeState } from "../state.ts";
import { PRIVATE_KEY, KUBELET_CERTIFICATE, kubeadmFiles } from "../kubeadm/files.ts";
import { apiAccessOf } from "./api-access.ts";
import { caCertificatePem } from "../kubeadm/certificate-specs.ts";
import { embeddedCertificate } from "../kubeadm/kubeadm-certs.ts";
import { kubeadm } from "../kubeadm/kubeadm.ts";
import { withFiles } from "../kubeadm/place-files.ts";
import { requestCertificate } from "./request-certificate.ts";

function withKubeadmFiles(state: RuntimeState): RuntimeState {
  const texts = kubeadmFiles(state.settings, state.epochMillis);
  const volumes = withFiles(state.hostVolumes, texts, 0);
  return {
    ...state,
    hostVolumes: state.settings.daemons?.["kube-apiserver"] === undefined ? volumes : withEtcdData(volumes),
  };
}

/** Returns when the certificate in a PEM file or kubeconfig expires, in milliseconds since 1970. */
function expiryOf(text: string): number | undefined {
  return readCertificate(/client-certificate-data/.test(text) ? embeddedCertificate(text) : text)?.until;
}

/** Returns the names in the API server's certificate and, if clients reject it, the error from Go's crypto/tls. */
function verifyServerCertificate(
  server: string,
  options: { readonly host: string; readonly now: number },
): { readonly certified?: HostNames; readonly serverCertificateError?: string; readonly isOnlyNameWrong?: boolean } {
  const certificate = readCertificate(server);
  const authority = readCertificate(caCertificatePem("ca"));
  if (certificate === undefined || authority === undefined) return {};
  const problem = verificationError(certificate, { authorities: [authority], use: "server", ...options });
  const certified = { hosts: certificate.hosts, addresses: certificate.addresses };
  if (problem === undefined) return { certified };
  const otherProblem = verificationError(certificate, { authorities: [authority], use: "server", now: options.now });
  return {
    certified,
    serverCertificateError: `tls: failed to verify certificate: ${problem}`,
    isOnlyNameWrong: otherProblem === undefined,
  };
}

const textAt = ({ hostVolumes }: RuntimeState, path: string): string => {
  const slash = path.lastIndexOf("/");
  return get(get(hostVolumes, path.slice(0, slash))?.files ?? null, path.slice(slash))?.text ?? "";
};

/** The client certificate that the node's kubelet presents. */
function kubeletCertificate(state: RuntimeState): Certificate | undefined {
  const kubeconfig = textAt(state, "/etc/kubernetes/kubelet.conf");
  const [, path] = /client-certificate: (\S+)/.exec(kubeconfig) ?? [];
  return readCertificate(path === undefined ? embeddedCertificate(kubeconfig) : textAt(state, path));
}

/** In virtual time. The result is negative if the kubelet has no certificate. */
function kubeletExpiry(state: RuntimeState): Millis {
  return (kubeletCertificate(state)?.until ?? 0) - state.epochMillis;
}

/** Sets a timer for 80% of the certificate's lifetime, or for its expiry if the kubelet does not rotate it. */
function kubeletWake(state: RuntimeState, now: Millis): Effect {
  const { from = 0, until = 0 } = kubeletCertificate(state) ?? {};
  const at = rotatesCertificate(state) ? from + Math.ceil((until - from) * 0.8) : until;
  return { kind: "wake", key: KUBELET_WAKE_KEY, at: Math.max(now, at - state.epochMillis) };
}

const KUBELET_WAKE_KEY = "kubelet certificate";

function rotatesCertificate({ settings }: RuntimeState): boolean {
  return settings.certificates?.odd?.[settings.node.name] === undefined;
}

/** Writes the files and starts the rotation timer, for a node whose settings give its certificates an age. */
function initializeCertificates(before: RuntimeState): Outcome<RuntimeState> {
  const state = withKubeadmFiles(before);
  return { state, effects: [kubeletWake(state, 0)] };
}

/**
 * The kubelet uses its current certificate to request a new one, and exits if the current one has expired.
 * Not modeled: the five minutes that it waits before exiting (pkg/kubelet/certificate/transport.go).
 */
function renewKubelet(state: RuntimeState, { now, self }: Moment): Outcome<RuntimeState> {
  if (kubeletExpiry(state) <= now) return { state, effects: [{ kind: "service", name: "kubelet", to: "failed" }] };
  const { name } = state.settings.node;
  const identity = { user: `system:node:${name}`, groups: ["system:nodes", "system:authenticated"] };
  const certificate = requestCertificate(name, { identity }, apiAccessOf(state, self));
  if (certificate === undefined)
    return { state, effects: [{ kind: "wake", key: KUBELET_WAKE_KEY, at: kubeletExpiry(state) }] };
  const texts = { [KUBELET_CERTIFICATE]: certificate + PRIVATE_KEY };
  const renewed = { ...state, hostVolumes: withFiles(state.hostVolumes, texts, now) };
  return { state: renewed, effects: [kubeletWake(renewed, now)] };
}

export const pki: {
  readonly withKubeadmFiles: typeof withKubeadmFiles;
  readonly kubeadm: typeof kubeadm;
  readonly expiryOf: typeof expiryOf;
  readonly verifyServerCertificate: typeof verifyServerCertificate;
  readonly startComponent: typeof startComponent;
  readonly healthPortEffects: typeof healthPortEffects;
  readonly manifestNotices: typeof manifestNotices;
  readonly kubeletLaunch: typeof kubeletLaunch;
  readonly initializeCertificates: typeof initializeCertificates;
  readonly kubeletExpiry: typeof kubeletExpiry;
  readonly renewKubelet: typeof renewKubelet;
} = {
  withKubeadmFiles,
  kubeadm,
  expiryOf,
  verifyServerCertificate,
  startComponent,
  healthPortEffects,
  manifestNotices,
  kubeletLaunch,
  initializeCertificates,
  kubeletExpiry,
  renewKubelet,
};
