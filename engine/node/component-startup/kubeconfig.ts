// How a component reads its kubeconfig. Source of the errors: client-go tools/clientcmd/validation.go.
import { decodeInto, type GoType } from "../../api/go/decode.ts";
import type { ImagePolicy } from "../../api/server-access.ts";
import { type Certificate, readCertificate } from "../../api/x509/read-certificate.ts";
import { parseYaml } from "../../api/yaml/yaml.ts";
import { decodeBase64Text } from "../../foundations/formats/encoding/base64.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import { isCaCertificate, isIssuedBy } from "./pem-files.ts";
import { type ComponentSite, connectionProblem } from "./server-address.ts";
import { keyPairProblem } from "../../api/x509/pem-pair.ts";

type Settings = Readonly<Record<string, unknown>>;
type Part = "cluster" | "context" | "user";
type Config = { readonly [Key in Part as `${Key}s`]?: readonly Settings[] } & { readonly "current-context"?: string };

const entries = (part: Part): GoType => ({
  list: { struct: "NamedEntry", fields: { name: "string", [part]: { map: "interface {}" } } },
});

const CONFIG: GoType = {
  struct: "Config",
  fields: {
    "current-context": "string",
    clusters: entries("cluster"),
    contexts: entries("context"),
    users: entries("user"),
  },
};

/** Either the file cannot be used at all, or the component runs with it and may fail to connect. */
export type KubeconfigAccess =
  | { readonly problem: string }
  | { readonly certificate: Certificate | undefined; readonly connectionProblem: string | undefined };

export function readKubeconfig(path: string, site: ComponentSite): KubeconfigAccess {
  const config = configAt(site.disk, path);
  if (typeof config === "string") return { problem: config };
  const entry = (part: Part, name: unknown): Settings | undefined =>
    config[`${part}s`]?.find((item) => item["name"] === name)?.[part] as Settings | undefined;
  const current = config["current-context"] ?? "";
  const context = entry("context", current);
  if (context === undefined && current !== "")
    return invalid(`context was not found for specified context: ${current}`);
  const cluster = entry("cluster", context?.["cluster"]);
  const user = entry("user", context?.["user"]);
  return accessWith({ cluster, user }, path, site);
}

/** Returns the server in the kubeconfig of a webhook's backend, or the error. Source: test/parity/data/access/start.txt. */
export function readWebhookKubeconfig(disk: Disk, path: string): Pick<ImagePolicy, "server" | "trust"> | string {
  const config = path === "" ? {} : configAt(disk, path);
  if (typeof config === "string") return config;
  const { name, cluster } = currentClusterOf(config);
  const { server, "certificate-authority": authority, "certificate-authority-data": data } = cluster;
  if (typeof server !== "string") return `invalid configuration: ${NO_CONFIGURATION}`;
  const file = typeof authority === "string" ? absolutePath(`${path}/..`, authority) : undefined;
  const pem = file === undefined ? decodeBase64Text(typeof data === "string" ? data : "") : fileAt(disk, file)?.text;
  if (pem === undefined)
    return `invalid configuration: unable to read certificate-authority ${file} for ${name} due to open ${file}: no such file or directory`;
  if (server.startsWith("http:")) return { server, trust: "accepted" };
  const isInsecure = cluster["insecure-skip-tls-verify"] === true;
  if (pem === "") return { server, trust: isInsecure ? "accepted" : "no CA" };
  if (isInsecure) return "specifying a root certificates file with the insecure flag is not allowed";
  return pemProblem(pem, "", "") ?? { server, trust: isCaCertificate(pem, "ca") ? "accepted" : "another CA" };
}

function currentClusterOf(config: Config): { readonly name: string; readonly cluster: Settings } {
  const context = config.contexts?.find((item) => item["name"] === config["current-context"])?.["context"] as
    | Settings
    | undefined;
  // Without a current context, client-go takes the cluster that has no name.
  const name = String(context?.["cluster"] ?? "");
  const cluster = (config.clusters?.find((item) => (item["name"] ?? "") === name)?.["cluster"] ?? {}) as Settings;
  return { name, cluster };
}

const NO_CONFIGURATION = "no configuration has been provided, try setting KUBERNETES_MASTER environment variable";

function accessWith(
  { cluster = {}, user = {} }: Readonly<Record<"cluster" | "user", Settings | undefined>>,
  path: string,
  site: ComponentSite,
): KubeconfigAccess {
  const { server } = cluster;
  if (typeof server !== "string") return invalid(NO_CONFIGURATION);
  const read = (settings: Settings, name: string): string | KubeconfigAccess => {
    const data = settings[`${name}-data`];
    const file = settings[name];
    if (typeof data === "string" || typeof file !== "string")
      return decodeBase64Text(typeof data === "string" ? data : "");
    const fullPath = absolutePath(`${path}/..`, file);
    return (
      fileAt(site.disk, fullPath)?.text ??
      invalid(`unable to read ${name} ${fullPath}: open ${fullPath}: no such file or directory`)
    );
  };
  const texts = [read(cluster, "certificate-authority"), read(user, "client-certificate"), read(user, "client-key")];
  const missing = texts.find((text) => typeof text !== "string");
  if (missing !== undefined) return missing;
  const [authority = "", certificate = "", key = ""] = texts as readonly string[];
  const problem = pemProblem(authority, certificate, key);
  if (problem !== undefined) return { problem };
  const verifiesName = cluster["insecure-skip-tls-verify"] !== true;
  const isTrusted = !verifiesName || isCaCertificate(authority, "ca");
  return {
    certificate: isIssuedBy(certificate, "ca") ? readCertificate(certificate) : undefined,
    connectionProblem: connectionProblem(server, site, { verifiesName }) ?? (isTrusted ? undefined : UNKNOWN_AUTHORITY),
  };
}

const UNKNOWN_AUTHORITY = "tls: failed to verify certificate: x509: certificate signed by unknown authority";

function invalid(reason: string): KubeconfigAccess {
  return { problem: `invalid configuration: ${reason}` };
}

function configAt(disk: Disk, path: string): Config | string {
  const text = fileAt(disk, path)?.text;
  if (text === undefined) return `stat ${path}: no such file or directory`;
  const parsed = parseYaml(text);
  const read =
    parsed.kind === "error" ? { problem: parsed.error.message } : decodeInto(CONFIG, parsed.documents[0]?.value);
  return "problem" in read ? `error loading config file "${path}": ${read.problem}` : (read.value ?? {});
}

function pemProblem(authority: string, certificate: string, key: string): string | undefined {
  if (authority !== "" && readCertificate(authority) === undefined)
    return "unable to load root certificates: unable to parse bytes as PEM block";
  return certificate === "" ? undefined : keyPairProblem(certificate, key);
}
