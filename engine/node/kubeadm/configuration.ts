// kubeadm's configuration files (kubeadm.k8s.io/v1beta4). A field is simulated, or must have its default value.
import {
  type ClusterConfiguration,
  DEFAULT_CONFIGURATION,
  POD_SUBNET,
} from "../../api/kubeadm/cluster-configuration.ts";
import { KUBELET_CONFIG_TEXT } from "../../api/kubelet-configuration.ts";
import { printYaml } from "../../api/yaml/print.ts";
import { parseYaml } from "../../api/yaml/yaml.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { notSimulated, type ToolResult } from "../../foundations/posix/tool.ts";
import { fileAt } from "../os/files/file-system.ts";
import { type KubeadmInvocation, kubeadmError } from "./kubeadm-certs.ts";

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The values of a document by their paths. A list counts as one value. */
function leavesOf(value: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (!isFields(value)) return value === null || value === undefined ? [] : [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, path === "" ? key : `${path}.${key}`));
}

function deepMerge(base: unknown, change: unknown): unknown {
  if (!isFields(base) || !isFields(change)) return change ?? base;
  return {
    ...base,
    ...Object.fromEntries(Object.entries(change).map(([key, value]) => [key, deepMerge(base[key], value)])),
  };
}

const isText = (value: unknown): boolean => typeof value === "string";
const isArguments = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every((argument) => isFields(argument) && isText(argument["name"]) && isText(argument["value"]));

const isVolume = (value: unknown): boolean => {
  if (!isFields(value)) return false;
  const { name, hostPath, mountPath, pathType = "", readOnly = false, ...others } = value;
  return (
    [name, hostPath, mountPath, pathType].every(isText) &&
    typeof readOnly === "boolean" &&
    Object.keys(others).length === 0
  );
};

const SIMULATED: Readonly<Record<string, (value: unknown) => boolean>> = {
  kubernetesVersion: isText,
  imageRepository: isText,
  controlPlaneEndpoint: isText,
  "networking.podSubnet": (value) => value === POD_SUBNET,
  "apiServer.certSANs": (value) => Array.isArray(value) && value.every(isText),
  ...Object.fromEntries(
    ["apiServer", "controllerManager", "scheduler", "etcd.local"].map((part) => [`${part}.extraArgs`, isArguments]),
  ),
  ...Object.fromEntries(
    ["apiServer", "controllerManager", "scheduler"].map((part) => [
      `${part}.extraVolumes`,
      (value: unknown) => Array.isArray(value) && value.every(isVolume),
    ]),
  ),
  "etcd.local.dataDir": (value) => typeof value === "string" && /^(?:\/[\w.-]+)+$/.test(value),
};

/** What to write instead, by the name of a field that is simulated only with some values. */
const ADVICE = new Map([
  ["podSubnet", `use ${POD_SUBNET}`],
  ["extraArgs", "give a list whose items have a name and a value, and quote a number or a boolean"],
  ["extraVolumes", "give each a name, a hostPath and a mountPath, and at most readOnly and pathType"],
  ["dataDir", "give an absolute path without a final slash"],
]);

function unsupportedField(path: string, value: unknown): ToolResult {
  const instead = ADVICE.get(path.split(".").at(-1)) ?? "leave it out; see kubeadm config print init-defaults";
  return notSimulated("kubeadm", `${path}: ${JSON.stringify(value)}`, { instead });
}

export function buildClusterConfiguration(...documents: readonly unknown[]): ClusterConfiguration | ToolResult {
  const combined = documents.reduce(deepMerge, DEFAULT_CONFIGURATION);
  const defaults = new Map(leavesOf(DEFAULT_CONFIGURATION));
  const unsupported = leavesOf(combined).find(
    ([path, value]) => !(SIMULATED[path]?.(value) ?? defaults.get(path) === value),
  );
  return unsupported === undefined ? (combined as ClusterConfiguration) : unsupportedField(...unsupported);
}

const DEFAULT_TOKEN = {
  groups: ["system:bootstrappers:kubeadm:default-node-token"],
  token: "abcdef.0123456789abcdef",
  ttl: "24h0m0s",
  usages: ["signing", "authentication"],
};

/** Source: `kubeadm config print init-defaults`. */
export const INIT_DEFAULTS: Fields = {
  apiVersion: "kubeadm.k8s.io/v1beta4",
  bootstrapTokens: [DEFAULT_TOKEN],
  kind: "InitConfiguration",
  localAPIEndpoint: { advertiseAddress: "1.2.3.4", bindPort: 6443 },
  nodeRegistration: {
    criSocket: "unix:///var/run/containerd/containerd.sock",
    imagePullPolicy: "IfNotPresent",
    imagePullSerial: true,
    name: "node",
    taints: null,
  },
  timeouts: {
    controlPlaneComponentHealthCheck: "4m0s",
    discovery: "5m0s",
    etcdAPICall: "2m0s",
    kubeletHealthCheck: "4m0s",
    kubernetesAPICall: "1m0s",
    tlsBootstrap: "5m0s",
    upgradeManifests: "5m0s",
  },
};

/** The fields of an InitConfiguration or a JoinConfiguration that are the same as a flag. */
const FLAGS: Readonly<Record<string, string>> = {
  "localAPIEndpoint.advertiseAddress": "apiserver-advertise-address",
  "nodeRegistration.criSocket": "cri-socket",
  "nodeRegistration.name": "node-name",
  "nodeRegistration.ignorePreflightErrors": "ignore-preflight-errors",
  "bootstrapTokens.token": "token",
  "bootstrapTokens.ttl": "token-ttl",
  certificateKey: "certificate-key",
  "discovery.bootstrapToken.apiServerEndpoint": "endpoint",
  "discovery.bootstrapToken.token": "token",
  "discovery.bootstrapToken.caCertHashes": "discovery-token-ca-cert-hash",
  "discovery.bootstrapToken.unsafeSkipCAVerification": "discovery-token-unsafe-skip-ca-verification",
  "discovery.tlsBootstrapToken": "token",
};

export interface ConfigFile {
  readonly flags: readonly (readonly [string, string])[];
  readonly cluster?: Fields;
  readonly kubelet?: string;
}

/** The file that `--config` names. */
export function configFileOf(
  command: string,
  { value, context, call }: Pick<KubeadmInvocation, "call" | "context" | "value">,
): ConfigFile | ToolResult {
  const name = value("config");
  if (name === undefined) return { flags: [] };
  const text = fileAt(context.disk, absolutePath(call.workingDirectory, name))?.text;
  if (text === undefined)
    return kubeadmError(`unable to read config from "${name}" : open ${name}: no such file or directory`);
  const parsed = parseYaml(text);
  if (parsed.kind === "error")
    return kubeadmError(
      `could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: ${parsed.error.goMessage}`,
    );
  const documents = parsed.documents.map((document) => document.value).filter(isFields);
  if (documents.length === 0)
    return command.startsWith("init")
      ? kubeadmError("no InitConfiguration or ClusterConfiguration kind was found in the configuration file")
      : notSimulated("kubeadm", "an empty configuration file");
  let file: ConfigFile = { flags: [] };
  for (const document of documents) {
    const part = parseDocument(document);
    if ("code" in part) return part;
    file = { ...file, ...part, flags: [...file.flags, ...part.flags] };
  }
  return file;
}

function parseDocument(document: Fields): ConfigFile | ToolResult {
  const { kind, bootstrapTokens: tokens, ...rest } = document;
  if (kind === "ClusterConfiguration") return { flags: [], cluster: document };
  if (kind === "KubeletConfiguration") {
    const base = parseYaml(KUBELET_CONFIG_TEXT);
    return {
      flags: [],
      kubelet: printYaml(deepMerge(base.kind === "error" ? {} : base.documents[0]?.value, document)),
    };
  }
  if (kind !== "InitConfiguration" && kind !== "JoinConfiguration") return unsupportedField("kind", kind ?? "");
  const defaults = new Map(
    leavesOf({ ...INIT_DEFAULTS, bootstrapTokens: DEFAULT_TOKEN, caCertPath: "/etc/kubernetes/pki/ca.crt" }),
  );
  const leaves = leavesOf({
    ...rest,
    bootstrapTokens: Array.isArray(tokens) && tokens.length === 1 ? (tokens[0] as unknown) : tokens,
  });
  const unsupported = leaves.find(
    ([path, value]) => !(path in FLAGS) && JSON.stringify(defaults.get(path)) !== JSON.stringify(value),
  );
  if (unsupported !== undefined) return unsupportedField(...unsupported);
  return {
    flags: leaves.flatMap(([path, value]) =>
      FLAGS[path] === undefined ? [] : [[FLAGS[path], String(value)] as const],
    ),
  };
}

const ALLOWED_WITH_CONFIG = ["config", "ignore-preflight-errors", "kubeconfig", "node-name", "upload-certs", "v"];

/** `init` and its phases take their settings from a file or from flags. Source: ValidateMixedArguments in kubeadm's validation.go. */
export function mixedFlagsProblem(
  command: string,
  { given }: Pick<KubeadmInvocation, "given">,
): ToolResult | undefined {
  const names = [...new Set(given.map(([name]) => name))];
  const mixed = names.filter((name) => !ALLOWED_WITH_CONFIG.includes(name)).toSorted();
  if (!command.startsWith("init") || !names.includes("config") || mixed.length === 0) return undefined;
  return kubeadmError(`can not mix '--config' with arguments [${mixed.join(" ")}]`);
}

/** The fields of a ClusterConfiguration that decide the names in certificates and kubeconfigs, and their flags. */
const NAME_FLAGS = new Map([
  ["controlPlaneEndpoint", "control-plane-endpoint"],
  ["apiServer.certSANs", "apiserver-cert-extra-sans"],
  ["networking.serviceSubnet", "service-cidr"],
  ["networking.dnsDomain", "service-dns-domain"],
]);

/** Lets a phase that reads those flags follow the file of `--config`. */
export function withClusterFile(
  phase: (invocation: KubeadmInvocation) => ToolResult,
): (invocation: KubeadmInvocation) => ToolResult {
  return (invocation) => {
    // These phases do not set up the network, so they work with any ranges and domain.
    const networking = { ...DEFAULT_CONFIGURATION.networking, podSubnet: POD_SUBNET };
    const checked = buildClusterConfiguration(invocation.file.cluster, { networking });
    if ("code" in checked) return checked;
    const flags = leavesOf(invocation.file.cluster).flatMap(([path, value]) => {
      const flag = NAME_FLAGS.get(path);
      return flag === undefined || String(value) === "" ? [] : [[flag, String(value)] as const];
    });
    return phase(withFlags(invocation, flags));
  };
}

/** The same command with more flags, which take precedence. */
export function withFlags<Base extends Pick<KubeadmInvocation, "given">>(base: Base, flags: ConfigFile["flags"]): Base {
  const allFlags = [...base.given, ...flags];
  const values = (name: string): readonly string[] =>
    allFlags.flatMap(([flag, value]) => (flag === name ? [value] : []));
  const value = (name: string): string | undefined => values(name).at(-1);
  return { ...base, given: allFlags, values, value, has: (name: string) => (value(name) ?? "false") !== "false" };
}
