// Validates the kubelet's flags, configuration file and kubeconfig at startup. Source of the errors: kubernetes
// cmd/kubelet/app/server.go.
import { changedFields } from "../../api/changed-fields.ts";
import { decodeInto, type GoType } from "../../api/go/decode.ts";
import { goQuote } from "../../api/go/quote.ts";
import { KUBELET_CONFIG_TEXT, type KubeletFileSettings } from "../../api/kubelet-configuration.ts";
import { parseYaml } from "../../api/yaml/yaml.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import {
  KUBELET_BYTES,
  type KubeletFailure,
  type KubeletLaunch,
  NO_BOOTSTRAP,
  commandFailed,
  type UnitFile,
} from "../os/system/kubelet-unit.ts";
import { acceptsFlag, type Flags, parseFlags, findPositionalArgument } from "./component-flags.ts";
import { readKubeconfig } from "./kubeconfig.ts";
import type { ComponentSite } from "./server-address.ts";
import { kubeletCommand } from "./kubelet-command.ts";
import {
  isResourceField,
  RESOURCE_FIELDS,
  RESOURCE_FLAGS,
  resourceProblem,
  resourceSettings,
} from "./kubelet-resources.ts";
import {
  changedServer,
  SERVER_FIELDS,
  SERVER_FLAGS,
  type ServerConfiguration,
  serverFailure,
  serverFlagFailure,
  withServerFlags,
} from "./kubelet-server.ts";

interface Configuration extends KubeletFileSettings, ServerConfiguration {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly failCgroupV1?: boolean;
  readonly failSwapOn?: boolean;
  readonly staticPodPath?: string;
  readonly containerRuntimeEndpoint?: string;
}

const CONFIGURATION_TYPE: GoType = {
  struct: "KubeletConfiguration",
  fields: {
    maxPods: "int32",
    port: "int32",
    rotateCertificates: "bool",
    failCgroupV1: "bool",
    failSwapOn: "bool",
    clusterDNS: { list: "string" },
    clusterDomain: "string",
    staticPodPath: "string",
    containerRuntimeEndpoint: "string",
    ...RESOURCE_FIELDS,
    ...SERVER_FIELDS,
  },
};

const SIMULATED_FIELDS: readonly string[] = [
  "maxPods",
  "clusterDNS",
  "clusterDomain",
  "staticPodPath",
  "containerRuntimeEndpoint",
  "failCgroupV1",
  "failSwapOn",
  ...Object.values(SERVER_FLAGS).map(([field]) => field),
];

/** Source: Go's strconv.ParseBool. */
const FALSE = /^(?:0|f|F|false|False|FALSE)$/;

/** Flags that override a simulated field of the file. */
const OVERRIDES: Readonly<Record<string, (value: string) => Configuration>> = {
  ...RESOURCE_FLAGS,
  "max-pods": (value) => ({ maxPods: Number(value) }),
  "fail-cgroupv1": (value) => ({ failCgroupV1: !FALSE.test(value) }),
  "fail-swap-on": (value) => ({ failSwapOn: !FALSE.test(value) }),
  "cluster-dns": (value) => ({ clusterDNS: value.split(",") }),
  "cluster-domain": (clusterDomain) => ({ clusterDomain }),
  "pod-manifest-path": (staticPodPath) => ({ staticPodPath }),
  "container-runtime-endpoint": (containerRuntimeEndpoint) => ({ containerRuntimeEndpoint }),
};

const SIMULATED_FLAGS: readonly string[] = [
  "config",
  "kubeconfig",
  "bootstrap-kubeconfig",
  ...Object.keys(OVERRIDES),
  ...Object.keys(SERVER_FLAGS),
];

/** `site` is undefined on a node without kubeadm's certificates and kubeconfig */
export function kubeletLaunch(
  disk: Disk,
  units: readonly UnitFile[],
  { site, hasSwap, ip }: { readonly site: ComponentSite | undefined; readonly hasSwap: boolean; readonly ip: string },
): KubeletLaunch {
  const { words, ignored } = kubeletCommand(disk, units);
  const [program = "", ...args] = words;
  const command = words.join(" ");
  const flags = parseFlags(args, ["tls-cipher-suites"]);
  const commandFailure = execFailure(disk, program) ?? flagFailure(args, flags);
  if (commandFailure !== undefined) return { command, failure: commandFailure };
  const file = configurationAt(disk, flags.get("config"));
  if (typeof file === "string") return { command, failure: commandFailed(file) };
  const overrides = Object.entries(OVERRIDES).flatMap(([name, toOverride]) =>
    flags.has(name) ? [toOverride(flags.get(name) ?? "")] : [],
  );
  const configuration = withServerFlags(Object.assign({}, file, ...overrides) as Configuration, flags);
  const failure =
    (site && credentialFailure(disk, { configuration, flags, site })) ??
    serverFailure(disk, configuration, ip) ??
    runtimeFailure(configuration) ??
    resourceFailure(configuration) ??
    swapFailure(configuration, hasSwap);
  if (failure !== undefined) return { command, failure };
  const { maxPods = 0, clusterDNS = [], clusterDomain = "", staticPodPath = "" } = configuration;
  return {
    command,
    staticPodPath,
    allowsCgroupV1: configuration.failCgroupV1 === false,
    settings: {
      ...resourceSettings(configuration),
      clusterDNS,
      clusterDomain,
      ...(maxPods > 0 ? { maxPods } : {}),
      ...securitySettings(disk, configuration),
    },
    ignored: [
      ...ignored,
      ...[...flags.keys()].filter((name) => !SIMULATED_FLAGS.includes(name)).map((name) => `--${name}`),
      ...changedFields(parseConfiguration(KUBELET_CONFIG_TEXT), file).filter(
        (path) => !SIMULATED_FIELDS.includes(path) && !isResourceField(path),
      ),
    ],
  };
}

/** Each is absent while the configuration is kubeadm's. */
function securitySettings(disk: Disk, configuration: Configuration): KubeletFileSettings {
  const isChanged = changedFields(parseConfiguration(KUBELET_CONFIG_TEXT), configuration).length > 0;
  return {
    ...changedServer(disk, configuration),
    ...(configuration.seccompDefault === true ? { seccompDefault: true } : {}),
    ...(isChanged ? { changed: { ...configuration } } : {}),
  };
}

const SWAP_ERROR =
  "failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false";

function swapFailure({ failSwapOn = true }: Configuration, hasSwap: boolean): KubeletFailure | undefined {
  return hasSwap && failSwapOn ? commandFailed(SWAP_ERROR) : undefined;
}

function execFailure(disk: Disk, program: string): KubeletFailure | undefined {
  // /bin is a link to /usr/bin.
  const file = fileAt(disk, program.replace(/^(?:\/bin\/)?kubelet$/, "/usr/bin/kubelet"));
  if (file?.sizeBytes === KUBELET_BYTES && ((file.mode ?? 0) & 0o111) !== 0) return undefined;
  const reason = file === undefined ? "No such file or directory" : "Permission denied";
  const lines = [
    `Failed to locate executable ${program}: ${reason}`,
    `Failed at step EXEC spawning ${program}: ${reason}`,
  ];
  return { lines, isExec: true };
}

function flagFailure(args: readonly string[], flags: Flags): KubeletFailure | undefined {
  const unknown = [...flags.keys()].find((name) => !acceptsFlag("kubelet", name));
  const positional = findPositionalArgument(args);
  if (unknown !== undefined) return commandFailed(`failed to parse kubelet flag: unknown flag: --${unknown}`);
  if (positional !== undefined) return commandFailed(`unknown command ${positional}`);
  const pods = flags.get("max-pods") ?? "0";
  if (/^\d+$/.test(pods)) return serverFlagFailure(flags);
  const reason = `strconv.ParseInt: parsing "${pods}": invalid syntax`;
  return commandFailed(`failed to parse kubelet flag: invalid argument "${pods}" for "--max-pods" flag: ${reason}`);
}

function configurationAt(disk: Disk, path: string | undefined): Configuration | string {
  if (path === undefined) return "workbook: not simulated: a kubelet without --config";
  const text = fileAt(disk, path)?.text;
  const result = text === undefined ? `open ${path}: no such file or directory` : parseConfiguration(text);
  return typeof result === "string" ? `failed to load kubelet config file, path: ${path}, error: ${result}` : result;
}

function parseConfiguration(text: string): Configuration | string {
  const parsed = parseYaml(text);
  const decoded =
    parsed.kind === "error"
      ? { problem: parsed.error.message }
      : decodeInto(CONFIGURATION_TYPE, parsed.documents[0]?.value);
  if ("problem" in decoded) return `failed to decode: ${decoded.problem.replace("type v1.", "type v1beta1.")}`;
  const configuration = (decoded.value ?? {}) as Configuration;
  const { kind = "", apiVersion = "" } = configuration;
  return kind === "KubeletConfiguration" && apiVersion === "kubelet.config.k8s.io/v1beta1"
    ? configuration
    : `failed to decode: no kind "${kind}" is registered for version "${apiVersion}"`;
}

interface Credentials {
  readonly configuration: Configuration;
  readonly flags: Flags;
  readonly site: ComponentSite;
}

function credentialFailure(disk: Disk, { configuration, flags, site }: Credentials): KubeletFailure | undefined {
  const caFile = configuration.authentication?.x509?.clientCAFile ?? "";
  if (caFile !== "" && fileAt(disk, caFile) === undefined) {
    const reason = `unable to load client CA file ${caFile}: open ${caFile}: no such file or directory`;
    return commandFailed(`failed to construct kubelet dependencies: ${reason}`);
  }
  const path = flags.get("kubeconfig");
  if (path === undefined) return commandFailed("workbook: not simulated: a kubelet without --kubeconfig");
  const access = readKubeconfig(path, site);
  if ("problem" in access) {
    const reason = goQuote(`unable to read existing bootstrap client config from ${path}: ${access.problem}`);
    const first = fileAt(disk, path) === undefined ? [] : [`bootstrap.go:241] "Unhandled Error" err=${reason}`];
    return { lines: [...first, ...commandFailed(NO_BOOTSTRAP).lines] };
  }
  const problem = access.connectionProblem ?? (access.certificate === undefined ? "Unauthorized" : undefined);
  return problem === undefined
    ? undefined
    : commandFailed(`${problem} (workbook: not simulated: a real kubelet keeps running and retries; this one exits)`);
}

function resourceFailure(configuration: Configuration): KubeletFailure | undefined {
  const problem = resourceProblem(configuration);
  return problem === undefined ? undefined : commandFailed(`failed to run Kubelet: ${problem}`);
}

function runtimeFailure({ containerRuntimeEndpoint: endpoint = "" }: Configuration): KubeletFailure | undefined {
  const socket = endpoint.replace(/^unix:\/\//, "");
  if (/^(?:(?:\/var)?\/run\/containerd\/containerd\.sock)?$/.test(socket)) return undefined;
  const dial = `transport: Error while dialing: dial unix ${socket}: connect: no such file or directory`;
  const call = `validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable`;
  return commandFailed(
    `failed to run Kubelet: validate service connection: ${call} desc = connection error: desc = "${dial}"`,
  );
}
