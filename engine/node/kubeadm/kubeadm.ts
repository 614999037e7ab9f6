// The command line of kubeadm. Its commands and flags are those of 1.34.3, the newest version that could be run.
import { ENDPOINT_NAME } from "../../api/x509/host-names.ts";
import { findCommand, withHelpAsFlag } from "../../foundations/formats/cobra.ts";
import { entryFor, type Grammar, type Line, parseLine, type OptionError } from "../../foundations/formats/grammar.ts";
import { parseIpv4 } from "../../network/stack/address.ts";
import { notSimulated, type ToolResult, stdoutResult } from "../../foundations/posix/tool.ts";
import { fileAt } from "../os/files/file-system.ts";
import { ADMIN_CONF, KUBELET_CONF } from "./cluster.ts";
import { configFileOf, mixedFlagsProblem, withClusterFile, withFlags } from "./configuration.ts";
import { controlPlanePhase, etcdPhase } from "./control-plane.ts";
import { init } from "./init.ts";
import { join } from "./join.ts";
import { reset } from "./reset.ts";
import { keyProblem, newCertificateKey, uploadCertificates } from "./shared-certificates.ts";
import { createToken, deleteTokens, listTokens, newToken } from "./tokens.ts";
import { plan } from "./upgrade-plan.ts";
import { diff } from "./upgrade-diff.ts";
import { apply, kubeletConfigPhase, node } from "./upgrade.ts";
import { uploadConfigPhase } from "./upload-config.ts";
import { images, initDefaults, version } from "./versions.ts";
import type { TaskContext } from "../os/processes/task.ts";
import { apiAccessOf } from "../component-startup/api-access.ts";
import { CERTIFICATE_SPECS, PKI } from "./certificate-specs.ts";
import {
  type KubeadmHost,
  checkExpiration,
  type KubeadmInvocation,
  kubeconfigUser,
  kubeadmError,
  renew,
} from "./kubeadm-certs.ts";
import { certsPhase, kubeconfigPhase } from "./kubeadm-phases.ts";
import { optionRows, usageText } from "../../foundations/formats/usage-text.ts";

interface Command {
  /** Separated by spaces. If the command has `run`, that receives the name of the chosen subcommand. */
  readonly subcommands?: string;
  readonly flags?: Grammar;
  readonly takesOperands?: true;
  /** It needs the kubeconfig of an administrator. */
  readonly isForAdministrator?: true;
  readonly run?: (invocation: KubeadmInvocation) => ToolResult;
}

/**
 * Flag lists use the notation of formats/grammar.ts: `=` takes a value, `?` is a boolean, and flags after `!` are not
 * simulated.
 */
const PHASE = "apiserver-advertise-address= control-plane-endpoint= cert-dir= config= kubernetes-version=";
const TEMPLATES = "allow-missing-template-keys? o|output= show-managed-fields?";
const NODE =
  "apiserver-advertise-address= apiserver-bind-port= certificate-key= config= cri-socket= ignore-preflight-errors= node-name=";
const UPGRADE = "certificate-renewal? etcd-upgrade? ignore-preflight-errors= kubeconfig=";
const UNSTABLE = "allow-experimental-upgrades? allow-release-candidate-upgrades? print-config?";
const PHASES = "dry-run? patches= skip-phases=";

/** A subcommand that has no entry here, and whose parent has no `run`, is not simulated. */
export const COMMANDS: Readonly<Record<string, Command>> = {
  "": { subcommands: "alpha certs completion config help init join kubeconfig reset token upgrade version" },
  certs: { subcommands: "certificate-key check-expiration generate-csr renew" },
  "certs check-expiration": { flags: `cert-dir= kubeconfig= ! config= ${TEMPLATES}`, run: checkExpiration },
  "certs renew": {
    subcommands: `all ${CERTIFICATE_SPECS.map(({ name }) => name).join(" ")}`,
    flags: "cert-dir= kubeconfig= ! config=",
    run: renew,
  },
  "certs certificate-key": { run: (invocation) => stdoutResult(`${newCertificateKey(invocation)}\n`) },
  config: { subcommands: "images migrate print validate" },
  "config images": {
    subcommands: "list pull",
    flags: `config= cri-socket= image-repository= kubernetes-version= kubeconfig= ! feature-gates= ${TEMPLATES}`,
    run: images,
  },
  "config print": { subcommands: "init-defaults join-defaults reset-defaults upgrade-defaults" },
  "config print init-defaults": { flags: "kubeconfig= ! component-configs=", run: initDefaults },
  init: {
    flags: `${NODE} apiserver-cert-extra-sans= cert-dir= control-plane-endpoint= image-repository= kubernetes-version= pod-network-cidr= service-cidr=
      service-dns-domain= token= token-ttl= upload-certs? ! ${PHASES} feature-gates= skip-certificate-key-print? skip-token-print?`,
    run: init,
  },
  "init phase upload-certs": {
    flags: "certificate-key= kubeconfig= upload-certs? ! config= dry-run? skip-certificate-key-print?",
    isForAdministrator: true,
    run: (invocation) => keyProblem(invocation.value("certificate-key")) ?? uploadCertificates(invocation),
  },
  "init phase": {
    subcommands:
      "addon bootstrap-token certs control-plane etcd kubeconfig kubelet-finalize kubelet-start mark-control-plane preflight show-join-command upload-certs upload-config wait-control-plane",
  },
  "init phase certs": {
    subcommands:
      "all apiserver apiserver-etcd-client apiserver-kubelet-client ca etcd-ca etcd-healthcheck-client etcd-peer etcd-server front-proxy-ca front-proxy-client sa",
    flags: `${PHASE} apiserver-cert-extra-sans= service-cidr= service-dns-domain= ! dry-run? kubeconfig=`,
    run: withClusterFile(certsPhase),
  },
  "init phase control-plane": {
    subcommands: "all apiserver controller-manager scheduler",
    flags: `cert-dir= config= image-repository= kubernetes-version= pod-network-cidr= service-cidr=
      ! apiserver-advertise-address= apiserver-bind-port= control-plane-endpoint= dry-run? feature-gates= patches=`,
    run: controlPlanePhase,
  },
  "init phase etcd": {
    subcommands: "local",
    flags: "cert-dir= config= image-repository= ! dry-run? patches=",
    run: etcdPhase,
  },
  "init phase upload-config": {
    subcommands: "all kubeadm kubelet",
    flags: "config= cri-socket= kubeconfig= ! dry-run?",
    run: uploadConfigPhase,
  },
  "init phase kubeconfig": {
    subcommands: "admin all controller-manager kubelet scheduler super-admin",
    flags: `${PHASE} apiserver-bind-port= ! dry-run? kubeconfig-dir= node-name=`,
    run: withClusterFile(kubeconfigPhase),
  },
  join: {
    flags: `${NODE} token|discovery-token= discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification? control-plane?
      ! ${PHASES} discovery-file= tls-bootstrap-token=`,
    takesOperands: true,
    run: join,
  },
  kubeconfig: { subcommands: "user" },
  "kubeconfig user": { flags: "client-name= org= ! config= token= validity-period=", run: kubeconfigUser },
  reset: {
    flags:
      "cert-dir= cri-socket= f|force? ignore-preflight-errors= kubeconfig= ! cleanup-tmp-dir? config= dry-run? skip-phases=",
    run: reset,
  },
  token: { subcommands: "create delete generate list" },
  "token create": {
    flags: "kubeconfig= print-join-command? ttl= certificate-key= description= ! dry-run? config= groups= usages=",
    isForAdministrator: true,
    takesOperands: true,
    run: createToken,
  },
  "token delete": { flags: "kubeconfig= ! dry-run?", takesOperands: true, isForAdministrator: true, run: deleteTokens },
  "token generate": { flags: "kubeconfig= ! dry-run?", run: (invocation) => stdoutResult(`${newToken(invocation)}\n`) },
  "token list": { flags: `kubeconfig= ! dry-run? ${TEMPLATES}`, isForAdministrator: true, run: listTokens },
  upgrade: { subcommands: "apply diff node plan" },
  "upgrade apply": {
    flags: `${UPGRADE} f|force? y|yes? ! config= ${UNSTABLE} ${PHASES}`,
    takesOperands: true,
    run: apply,
  },
  "upgrade node": { flags: `${UPGRADE} ! config= ${PHASES}`, run: node },
  "upgrade node phase": { subcommands: "addon control-plane kubelet-config post-upgrade preflight" },
  "upgrade node phase kubelet-config": { flags: "kubeconfig= ! config= dry-run? patches=", run: kubeletConfigPhase },
  "upgrade diff": { flags: "c|context-lines= kubeconfig= ! config=", takesOperands: true, run: diff },
  "upgrade plan": {
    flags: `ignore-preflight-errors= kubeconfig= ! config= etcd-upgrade? ${UNSTABLE} ${TEMPLATES}`,
    takesOperands: true,
    run: plan,
  },
  version: { flags: "o|output=", run: version },
};

const COMMANDS_WITH_PHASES: readonly string[] = ["init", "join", "reset", "upgrade apply", "upgrade node"];

/** The log level changes no result. */
const GLOBAL_FLAGS =
  "v= !vmodule= !rootfs= h|help? !add-dir-header|log-file|log-file-max-size|one-output|skip-headers|skip-log-headers?";

export function kubeadm(context: TaskContext, host: KubeadmHost): ToolResult {
  const words = withHelpAsFlag(host.call.words.slice(1));
  const child = (path: string, word: string): string | undefined =>
    (COMMANDS[path]?.subcommands ?? (COMMANDS_WITH_PHASES.includes(path) ? "phase" : "")).split(" ").includes(word)
      ? `${path} ${word}`.trim()
      : undefined;
  const isSwitch = (path: string, name: string): boolean =>
    entryFor(path === "token" ? "dry-run?" : (COMMANDS[path]?.flags ?? ""), name)?.takes === "?";
  const { path, rest } = findCommand({ child, isSwitch }, words);
  const [, parent = "", name = ""] = /^(.*?) ?(\S*)$/.exec(path) ?? [];
  const isLeaf = COMMANDS[parent]?.run !== undefined && name !== "phase";
  const command = COMMANDS[isLeaf ? parent : path];
  const line = parseLine(`${GLOBAL_FLAGS} ${command?.flags ?? ""}`, rest, { syntax: "getopt" });
  if (command === undefined) return notSimulated("kubeadm", `kubeadm ${path}`);
  if (line.has("h")) return helpOf(path, command);
  const problem = usageProblem(path, command, line) ?? mixedFlagsProblem(path, line);
  if (problem !== undefined) return problem;
  if (command.run === undefined || (command.subcommands !== undefined && !isLeaf))
    return { ...helpOf(path, command), code: Number(path !== "") };
  return runOnMachine(path, command, { ...line, ...host, name, context });
}

function helpOf(path: string, { flags = "", run, takesOperands }: Command): ToolResult {
  const isSimulated = (name: string): boolean =>
    (run !== undefined && name !== "phase") || `${path} ${name}`.trim() in COMMANDS;
  const subcommands = (COMMANDS[path]?.subcommands ?? "phase").split(" ").filter(isSimulated);
  const form = [
    "kubeadm",
    path,
    COMMANDS[path]?.subcommands && "SUBCOMMAND",
    "[OPTION]...",
    takesOperands && "[ARGUMENT]",
  ];
  const options = optionRows({ grammar: `${GLOBAL_FLAGS} ${flags}`, syntax: "getopt" });
  return stdoutResult(usageText({ usage: [form.filter(Boolean).join(" ")], subcommands, options }));
}

function runOnMachine(
  path: string,
  { run, isForAdministrator }: Command,
  line: Omit<KubeadmInvocation, "site" | "apiAccess" | "file">,
): ToolResult {
  const { state, self } = line.machine;
  const {
    node: { name, ip },
    network,
    daemons,
  } = state.settings;
  if (run === undefined || (daemons === undefined && line.name !== "version"))
    return notSimulated("kubeadm", "this program in a cluster that it has not set up");
  const userKubeconfig = "/root/.kube/config";
  if (
    isForAdministrator === true &&
    [userKubeconfig, ADMIN_CONF].every((kubeconfig) => fileAt(line.context.disk, kubeconfig) === undefined)
  )
    return kubeadmError(`failed to load admin kubeconfig: open ${userKubeconfig}: no such file or directory`);
  const file = configFileOf(path, line);
  if ("code" in file) return file;
  const serverIp = network?.apiServer ?? ip;
  const usesName = fileAt(line.context.disk, KUBELET_CONF)?.text.includes(`//${ENDPOINT_NAME}:`) === true;
  const site = { name, ip, serverIp, server: `https://${usesName ? ENDPOINT_NAME : serverIp}:6443` };
  const invocation = withFlags({ ...line, site, file, apiAccess: apiAccessOf(state, self) }, file.flags);
  return unsupportedValueError(invocation) ?? run(invocation);
}

function usageProblem(
  path: string,
  { run, takesOperands }: Command,
  { refusal, operands: [first] }: Line,
): ToolResult | undefined {
  if (refusal !== undefined && (run !== undefined || first === undefined)) return flagProblem(path, refusal);
  return first === undefined || takesOperands === true
    ? undefined
    : kubeadmError(`unknown command "${first}" for "${`kubeadm ${path}`.trim()}"`);
}

function flagProblem(path: string, { kind, word }: OptionError): ToolResult {
  const flag = word.replace(/=[^]*/, "");
  if (kind === "no-value") return kubeadmError(`flag needs an argument: ${flag}`);
  if (kind !== "unknown" || COMMANDS[path]?.subcommands !== undefined)
    return notSimulated("kubeadm", `${`kubeadm ${path}`.trim()} ${flag}`, { instead: "leave out the flag" });
  return kubeadmError(
    flag.startsWith("--") ? `unknown flag: ${flag}` : `unknown shorthand flag: '${flag.slice(1)}' in ${flag}`,
  );
}

/** Some flags are simulated only with the value that is in effect anyway. */
function unsupportedValueError({ given, name, site, value: valueOf }: KubeadmInvocation): ToolResult | undefined {
  const address = valueOf("apiserver-advertise-address") ?? site.ip;
  if (parseIpv4(address) === undefined && !address.includes(":"))
    return kubeadmError(`couldn't use "${address}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`);
  const supportedValues: Readonly<Record<string, string>> = {
    "cert-dir": PKI,
    kubeconfig: "/etc/kubernetes/admin.conf",
    "cri-socket": "/run/containerd/containerd.sock",
    "node-name": site.name,
    ...(name === "init" || name === "join"
      ? { "apiserver-advertise-address": site.ip, "apiserver-bind-port": "6443" }
      : {}),
  };
  const [flag] =
    given.find(
      ([flagName, value]) =>
        supportedValues[flagName] !== undefined &&
        supportedValues[flagName] !== value.replace(/^(?:unix:\/\/)?(?:\/var(?=\/run))?/, "").replace(/\/$/, ""),
    ) ?? [];
  return flag === undefined ? undefined : notSimulated("kubeadm", `a --${flag} other than ${supportedValues[flag]}`);
}
