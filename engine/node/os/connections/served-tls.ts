// TLS at the ports of the control plane and the kubelet.
import { handshake, type TlsServer } from "../../../api/x509/handshake.ts";
import { readCertificate } from "../../../api/x509/read-certificate.ts";
import type { Identity } from "../../../api/wire.ts";
import { identityIn, isKeyOf, issue, nameOf } from "../../../api/x509/certificate.ts";
import { CLUSTER_AUTHORITY } from "../../../api/x509/cluster-authority.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { FetchResponse } from "../../../foundations/posix/web/request.ts";
import type { Exchange } from "../../../network/stack/exchange.ts";
import { isIssuedBy } from "../../component-startup/pem-files.ts";
import {
  CERTIFICATE_SPECS,
  fakeSignature,
  issueCertificate,
  type NodeNameAndIp,
} from "../../kubeadm/certificate-specs.ts";
import type { RuntimeState } from "../../state.ts";
import { fileAt } from "../files/file-system.ts";
import { nodeDisk } from "../files/node-disk.ts";
import { apiServerDaemon } from "../system/running-daemons.ts";
import { API_PORT, ETCD_PORTS, SELF_SIGNED_PORTS } from "./well-known.ts";

type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

/** Makes a request to the server's node. */
type Send = (exchange: Exchange) => FetchResponse;

/** The client's side: a handshake with the server's node, and then the request. */
export function requestAfterHandshake(exchange: HttpExchange, shakeHands: Send, send: Send): FetchResponse {
  const { tls: offer, ...request } = exchange;
  const result = shakeHands({ ...exchange, tls: { ...offer, isHandshakeOnly: true } });
  if (result.kind !== "accepted" || result.tls === undefined || offer?.isHandshakeOnly === true) return result;
  const { isWary: _wary, trusts: _trusts, ...verified } = request;
  const response = send(verified);
  return response.kind === "http" || response.kind === "untrusted" ? { ...response, tls: result.tls } : response;
}

/** Whether the client accepts the certificate that kubeadm issues. Such a request needs no message to the server's node. */
export function acceptsDefaultCertificate(state: RuntimeState, exchange: HttpExchange, server: NodeNameAndIp): boolean {
  const certificate = defaultCertificate("apiserver", server, state.epochMillis);
  return handshake({ certificate, isHttp2: true }, exchange, state.epochMillis)?.problem === undefined;
}

/** The API server rejects a certificate from another CA, or one that is not for clients, like an expired one. */
export function presentedIdentity(certificate: string, now: number): Identity {
  const isForClients = readCertificate(certificate)?.uses.includes("client") === true;
  return (
    (isForClients ? identityIn(certificate, CLUSTER_AUTHORITY, now) : undefined) ?? {
      user: "",
      groups: [],
      isExpired: true,
    }
  );
}

/** curl refuses a key that belongs to another certificate. */
export function keyMismatch({ certificate = "", key }: HttpExchange): FetchResponse | undefined {
  if (key === undefined || isKeyOf(key.text, certificate)) return undefined;
  return { kind: "untrusted", problem: `unable to set private key file: '${key.path}' type PEM` };
}

/** The server's side of a handshake. */
export function answerHandshake(state: RuntimeState, exchange: HttpExchange, now: Millis, send: Send): FetchResponse {
  const { port } = exchange;
  const hasNoContainer = port === API_PORT && state.settings.daemons?.["kube-apiserver"] === undefined;
  const connected = hasNoContainer ? undefined : send({ kind: "tcp", port });
  if (connected !== undefined && connected.kind !== "accepted") return connected;
  const result = handshake(serverAt(state, port), exchange, state.epochMillis + now);
  if (result === undefined) return { kind: "not-simulated", what: "a server whose certificate file cannot be read" };
  return result.problem === undefined
    ? { kind: "accepted", latencyMillis: 1, tls: result.tls }
    : { kind: "untrusted", ...result };
}

const ETCD_METRICS_PORT = 2381;

/** etcd requires a certificate from its own CA. Source: Go crypto/tls, processCertsFromClient. */
export function answerAsEtcd(exchange: HttpExchange, send: Send): FetchResponse {
  const { certificate, path } = exchange;
  if (certificate === undefined || !isIssuedBy(certificate, "etcd-ca")) {
    const alert =
      certificate === undefined
        ? "0A00045C:SSL routines::tlsv13 alert certificate required"
        : "0A000418:SSL routines::tlsv1 alert unknown ca";
    return { kind: "untrusted", problem: `OpenSSL SSL_read: OpenSSL/3.0.19: error:${alert}, errno 0` };
  }
  if (path !== "/health") return { kind: "not-simulated", what: "any path of etcd but /health on a node; use etcdctl" };
  const response = send({ ...exchange, port: ETCD_METRICS_PORT, isTls: false });
  if (response.kind !== "http" || response.head === undefined) return response;
  const headers = response.head.slice(1).map((line) => line.replace(/^[^:]+/, (name) => name.toLowerCase()));
  return { ...response, head: [`HTTP/2 ${response.status} `, ...headers] };
}

function serverAt(state: RuntimeState, port: number): TlsServer {
  const { node, certificates } = state.settings;
  const installedAt = state.epochMillis - (certificates?.ageMillis ?? 0);
  const file = (path: string): string | undefined => fileAt(nodeDisk(state.hostVolumes), path)?.text;
  if (port === ETCD_PORTS.client) {
    const certificate =
      file("/etc/kubernetes/pki/etcd/server.crt") ?? defaultCertificate("etcd-server", node, installedAt);
    return { certificate, isHttp2: true, clientAuthorities: ["etcd-ca"] };
  }
  if (SELF_SIGNED_PORTS.includes(port)) {
    const certificate = selfSignedCertificate("localhost", state.epochMillis);
    return { certificate, isHttp2: true, clientAuthorities: ["kubernetes", "front-proxy-ca"] };
  }
  if (port !== API_PORT) {
    const certificate = file("/var/lib/kubelet/pki/kubelet.crt") ?? selfSignedCertificate(node.name, installedAt);
    return { certificate, isHttp2: true, clientAuthorities: ["kubernetes"] };
  }
  const daemon = apiServerDaemon(state);
  const loaded = daemon?.certificate ?? file("/etc/kubernetes/pki/apiserver.crt") ?? state.served;
  return {
    ...daemon?.access?.tls,
    certificate: loaded ?? defaultCertificate("apiserver", node, installedAt),
    isHttp2: true,
    clientAuthorities: ["kubernetes", "front-proxy-ca"],
  };
}

/** A node creates kubeadm's files only when they are first needed. */
function defaultCertificate(name: string, node: NodeNameAndIp, from: number): string {
  const spec = CERTIFICATE_SPECS.find((candidate) => candidate.name === name);
  return spec === undefined
    ? ""
    : issueCertificate(spec, { commonName: spec.commonName(node), hosts: spec.hosts?.(node) ?? [], from });
}

/** A serving certificate, with a CA of its own. Source: client-go util/cert, GenerateSelfSignedCertKey. */
function selfSignedCertificate(host: string, createdAt: number): string {
  const seconds = Math.floor(createdAt / 1000);
  const issuer = { ...CLUSTER_AUTHORITY, subject: nameOf(`${host}-ca@${seconds}`) };
  const from = createdAt - 3_600_000;
  const common = { ...issuer, from, until: from + 365 * 86_400_000 };
  return [
    issue(
      { ...common, subject: nameOf(`${host}@${seconds}`), serial: 2n, use: "server", hosts: [host] },
      issuer,
      fakeSignature,
    ),
    issue({ ...common, serial: 1n, use: "authority" }, issuer, fakeSignature),
  ].join("");
}
