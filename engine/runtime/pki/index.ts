// The certificates of a machine that kubeadm has set up: few worlds look at them, so the page fetches this part when one does.
import { brokenByFlags, ETCD_PATIENCE_MILLIS } from "./component-start.ts";
import { type Certificate, readCertificate } from "../../api/x509/read-certificate.ts";
import { distrust } from "../../api/x509/trust.ts";
import type { Printed } from "../../posix/tool.ts";
import type { Effect, Millis, Moment, Outcome } from "../../kernel/process.ts";
import { get } from "../../kernel/sorted-map.ts";
import { fileAt } from "../files/file-system.ts";
import { emit } from "../processes/output.ts";
import { headed } from "../node/proxy-start.ts";
import { openServer } from "../processes/server.ts";
import type { RuntimeState } from "../state.ts";
import type { Context, ServerProgram, Task } from "../processes/task.ts";
import { KEY, KUBELET_CERTIFICATE, kubeadmFiles } from "./files.ts";
import { connectionProblem } from "./server-address.ts";
import { type Around, doorOf } from "./door.ts";
import { join, token } from "./join.ts";
import { authorityText } from "./kept.ts";
import { certificateIn, certs, initPhase, kubeconfigUser } from "./kubeadm-certs.ts";
import { withFiles } from "./place-files.ts";
import { requested } from "./request-certificate.ts";

/** The machine with the files that kubeadm has left there. */
function laid(state: RuntimeState): RuntimeState {
  const texts = kubeadmFiles(state.settings, state.epochMillis);
  return { ...state, hostVolumes: withFiles(state.hostVolumes, texts, 0) };
}

/** `kubeadm certs`, `init phase certs`, `kubeconfig user`, `token`, `join`; undefined for what else it can do. */
function kubeadm(all: readonly string[], context: Context, around: Around): Printed | undefined {
  const [, command = "", ...rest] = all;
  const { node, network } = around.state.settings;
  const site = { name: node.name, ip: node.ip, server: `https://${network?.apiServer ?? node.ip}:6443` };
  if (command === "token" || command === "join")
    return (command === "join" ? join : token)({ words: rest, context, site, door: doorOf(around) });
  if (command === "certs") return certs(rest, context, site);
  if (command === "init" && rest[0] === "phase") return initPhase(rest.slice(1), context, site);
  return command === "kubeconfig" && rest[0] === "user" ? kubeconfigUser(rest.slice(1), context, site) : undefined;
}

/** When the certificate ends that a text has or names, in milliseconds since 1970. */
function endOf(text: string): number | undefined {
  return readCertificate(/client-certificate-data/.test(text) ? certificateIn(text) : text)?.until;
}

/** Why clients do not believe the API server, in the words of Go's crypto/tls. */
function distrustOf(server: string, about: { readonly host: string; readonly now: number }): string | undefined {
  const [certificate, authority] = [readCertificate(server), readCertificate(authorityText("ca"))];
  if (certificate === undefined || authority === undefined) return undefined;
  const problem = distrust(certificate, { authorities: [authority], use: "server", ...about });
  return problem === undefined ? undefined : `tls: failed to verify certificate: ${problem}`;
}

/**
 * A part of the control plane starts with the certificate that it finds now, and keeps that. Source: kube-scheduler, kube-controller-manager and kube-apiserver 1.34.3 with
 * certificates that had run out. Who loses his lease, because nobody believes him any more, exits; who begins so waits for ever. Not modelled: the 10 s until a lease is lost.
 */
function begin(program: ServerProgram, pid: number, context: Context): Task {
  const say = (line: string): void => emit(context, "stderr", `${headed(line, pid, now)}\n`);
  const task = openServer(program, pid, context);
  const text = fileAt(context.disk, program.credentials ?? "")?.text ?? "";
  const [until, now] = [endOf(text), context.epochMillis + context.now];
  if (task.kind !== "server" || until === undefined) return task;
  if (program.name === "kube-apiserver") {
    const certificate = readCertificate(text);
    const etcd = readCertificate(authorityText("etcd-ca"));
    const authorities = etcd === undefined ? [] : [etcd];
    if (certificate === undefined || distrust(certificate, { authorities, now, use: "client" }) === undefined)
      return task;
    say(
      `W logging.go:55] [core] [Channel #1 SubChannel #4]grpc: addrConn.createTransport failed to connect to ${ETCD}. Err: ${REFUSED}`,
    );
    return { ...task, isLockedOut: true, exitsAt: context.now + ETCD_PATIENCE_MILLIS };
  }
  const server = /^\s*server:\s*(\S+)/m.exec(text)?.[1] ?? "";
  const unreachable = connectionProblem(server, context.inside?.ip ?? "");
  if (unreachable !== undefined) {
    say(`E leaderelection.go:448] error retrieving resource lock kube-system/${program.name}: ${unreachable}`);
    return { ...task, isLockedOut: true };
  }
  if (until > now) return { ...task, exitsAt: until - context.epochMillis };
  say(`E leaderelection.go:448] error retrieving resource lock kube-system/${program.name}: Unauthorized`);
  return { ...task, isLockedOut: true };
}

const ETCD = '{Addr: "127.0.0.1:2379", ServerName: "127.0.0.1:2379", }';
const REFUSED = 'connection error: desc = "error reading server preface: remote error: tls: bad certificate"';

const textAt = ({ hostVolumes }: RuntimeState, path: string): string => {
  const slash = path.lastIndexOf("/");
  return get(get(hostVolumes, path.slice(0, slash))?.files ?? null, path.slice(slash))?.text ?? "";
};

/** The certificate that the machine's kubelet shows. */
function kubeletCertificate(state: RuntimeState): Certificate | undefined {
  const kubeconfig = textAt(state, "/etc/kubernetes/kubelet.conf");
  const [, path] = /client-certificate: (\S+)/.exec(kubeconfig) ?? [];
  return readCertificate(path === undefined ? certificateIn(kubeconfig) : textAt(state, path));
}

/** When it runs out, in virtual time; a kubelet without one ends before the beginning. */
function kubeletEnd(state: RuntimeState): Millis {
  return (kubeletCertificate(state)?.until ?? 0) - state.epochMillis;
}

/** When the kubelet has to see to its certificate again: when 80 % of its time are over, or when it ends where nobody renews it. */
function kubeletWake(state: RuntimeState, now: Millis): Effect {
  const { from = 0, until = 0 } = kubeletCertificate(state) ?? {};
  const at = isRenewed(state) ? from + Math.ceil((until - from) * 0.8) : until;
  return { kind: "wake", key: KUBELET_KEY, at: Math.max(now, at - state.epochMillis) };
}

const KUBELET_KEY = "kubelet certificate";

function isRenewed({ settings }: RuntimeState): boolean {
  return settings.certificates?.odd?.[settings.node.name] === undefined;
}

/** A machine whose certificates have an age. */
function begun(before: RuntimeState): Outcome<RuntimeState> {
  const state = laid(before);
  return { state, effects: [kubeletWake(state, 0)] };
}

/**
 * The kubelet gets a new certificate from the cluster, in the name of the old one; without a good one it ends. Not modelled: the five minutes that it waits before that
 * (pkg/kubelet/certificate/transport.go).
 */
function renewKubelet(state: RuntimeState, { now, self }: Moment): Outcome<RuntimeState> {
  if (kubeletEnd(state) <= now) return { state, effects: [{ kind: "service", name: "kubelet", to: "failed" }] };
  const { name } = state.settings.node;
  const identity = { user: `system:node:${name}`, groups: ["system:nodes", "system:authenticated"] };
  const certificate = requested(name, { identity }, doorOf({ state, self, order: () => {} }));
  if (certificate === undefined) return { state, effects: [{ kind: "wake", key: KUBELET_KEY, at: kubeletEnd(state) }] };
  const texts = { [KUBELET_CERTIFICATE]: certificate + KEY };
  const renewed = { ...state, hostVolumes: withFiles(state.hostVolumes, texts, now) };
  return { state: renewed, effects: [kubeletWake(renewed, now)] };
}

export const pki: {
  readonly laid: typeof laid;
  readonly kubeadm: typeof kubeadm;
  readonly endOf: typeof endOf;
  readonly distrustOf: typeof distrustOf;
  readonly begin: typeof begin;
  readonly brokenByFlags: typeof brokenByFlags;
  readonly begun: typeof begun;
  readonly kubeletEnd: typeof kubeletEnd;
  readonly renewKubelet: typeof renewKubelet;
} = { laid, kubeadm, endOf, distrustOf, begin, brokenByFlags, begun, kubeletEnd, renewKubelet };
