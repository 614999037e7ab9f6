// What kubeadm reads from the cluster.
import {
  type ClusterConfiguration,
  endpointHostOf,
  minorOf,
  RELEASES,
} from "../../api/kubeadm/cluster-configuration.ts";
import type { Node } from "../../api/generated/types.ts";
import type { ApiRequest, ApiResponse, Identity } from "../../api/wire.ts";
import { parseYaml } from "../../api/yaml/yaml.ts";
import { fail, type ToolResult } from "../../foundations/posix/tool.ts";
import { fileAt } from "../os/files/file-system.ts";
import { systemOf } from "../os/system/system.ts";
import { type KubeadmInvocation, type KubeadmNode, kubeadmError } from "./kubeadm-certs.ts";
import { readKubeconfig } from "../component-startup/kubeconfig.ts";
import { buildClusterConfiguration } from "./configuration.ts";

export const ADMIN_CONF = "/etc/kubernetes/admin.conf";
export const KUBELET_CONF = "/etc/kubernetes/kubelet.conf";
export const CONFIG_MAPS = "/api/v1/namespaces/kube-system/configmaps";
export const CONTROL_PLANE_ROLE = "node-role.kubernetes.io/control-plane";

export const ADMINISTRATOR: Identity = {
  user: "kubernetes-admin",
  groups: ["kubeadm:cluster-admins", "system:authenticated"],
};
export const SUPER_ADMINISTRATOR: Identity = {
  user: "kubernetes-super-admin",
  groups: ["system:masters", "system:authenticated"],
};

/** Sends requests with one set of credentials. */
export type KubeadmClient = (request: ApiRequest) => ApiResponse | undefined;

export function clientOf({ apiAccess }: KubeadmInvocation, identity: Identity = ADMINISTRATOR): KubeadmClient {
  return (request) => apiAccess.request(request, identity);
}

export function getObject<Found>(
  client: KubeadmClient,
  path: string,
  query: Readonly<Record<string, string>> = {},
): Found | undefined {
  const response = client({ method: "GET", path, query });
  return response?.code === 200 ? (response.body as Found) : undefined;
}

export function patch(client: KubeadmClient, path: string, body: object): boolean {
  const headers = { "content-type": "application/strategic-merge-patch+json" };
  return client({ method: "PATCH", path, headers, body })?.code === 200;
}

/** The URL of the API server in the kubeconfigs of a cluster. */
export function serverOf(configuration: ClusterConfiguration, { serverIp }: KubeadmNode): string {
  return `https://${endpointHostOf(configuration, serverIp)}:6443`;
}

export function isReady(node: Node | undefined): boolean {
  return node?.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
}

export function kubeadmVersion({ machine }: KubeadmInvocation): string {
  return systemOf(machine.state).packages["kubeadm"] ?? "";
}

/** Why kubeadm cannot use a kubeconfig of this machine. */
export function clientProblem({ context, site }: KubeadmInvocation, path: string): string | undefined {
  if (fileAt(context.disk, path) === undefined)
    return `failed to load admin kubeconfig: open ${path}: no such file or directory`;
  const access = readKubeconfig(path, { ...context, apiServerIp: site.serverIp });
  if ("problem" in access) return `failed to load admin kubeconfig: ${access.problem}`;
  const isValid = (access.certificate?.until ?? 0) > context.epochMillis + context.now;
  return access.connectionProblem ?? (isValid ? undefined : "Unauthorized");
}

export interface StoredConfiguration {
  readonly configuration: ClusterConfiguration;
  /** The text of the kubelets' configuration file. */
  readonly kubelet: string;
}

export const APPLY_FAILED = "[upgrade] FATAL";

const lead = (prefix: string): string => (prefix === "" ? "" : `${prefix}: `);

function fetchConfigTexts(
  invocation: KubeadmInvocation,
  client: KubeadmClient,
  prefix: string,
): readonly string[] | ToolResult {
  const texts: string[] = [];
  for (const [name, key, failure] of [
    ["kubeadm-config", "ClusterConfiguration", "failed to get config map"],
    [
      "kubelet-config",
      "kubelet",
      'failed to get component configs: could not download the kubelet configuration from ConfigMap "kubelet-config"',
    ],
  ] as const) {
    const path = `${CONFIG_MAPS}/${name}`;
    const response = client({ method: "GET", path });
    const { data, message } = (response?.body ?? {}) as {
      readonly data?: Readonly<Record<string, string>>;
      readonly message?: string;
    };
    const refused = `Get "${invocation.site.server}${path}?timeout=10s": dial tcp ${invocation.site.serverIp}:6443: connect: connection refused`;
    if (response?.code === 404 && prefix === APPLY_FAILED)
      return kubeadmError(`${prefix}: the ConfigMap "kubeadm-config" in the "kube-system" namespace was not found`);
    if (response?.code !== 200) return kubeadmError(`${lead(prefix)}${failure}: ${message ?? refused}`);
    texts.push(data?.[key] ?? "");
  }
  return texts;
}

/** Reads the ConfigMaps kubeadm-config and kubelet-config. `prefix` starts any error message. */
export function fetchStoredConfiguration(
  invocation: KubeadmInvocation,
  client: KubeadmClient,
  prefix: string,
): StoredConfiguration | ToolResult {
  const texts = fetchConfigTexts(invocation, client, prefix);
  if ("code" in texts) return texts;
  const [text = "", kubelet = ""] = texts;
  const parsed = parseYaml(text);
  if (parsed.kind === "error")
    return fail(`workbook: the ConfigMap kubeadm-config holds invalid YAML: ${parsed.error.message}`);
  const configuration = buildClusterConfiguration(parsed.documents[0]?.value);
  if ("code" in configuration) return configuration;
  const problem = versionTooOldProblem(invocation, configuration.kubernetesVersion);
  return problem === undefined ? { configuration, kubelet } : kubeadmError(lead(prefix) + problem);
}

/** kubeadm manages its own minor version and the one before it. */
export function versionTooOldProblem(invocation: KubeadmInvocation, version: string): string | undefined {
  const oldestMinor = minorOf(kubeadmVersion(invocation)) - 1;
  return minorOf(version) < oldestMinor
    ? `this version of kubeadm only supports deploying clusters with the control plane version >= 1.${oldestMinor}.0. Current version: ${version}`
    : undefined;
}

/** The newest patch release of a minor version. */
export function latestOf(version: string): string {
  return `v1.${minorOf(version)}.${RELEASES[minorOf(version)]?.lastPatch}`;
}
