// Anonymous access and the token file. Follows kubernetes pkg/kubeapiserver/options/authentication.go. Not modeled: JWT
// authenticators.
import type { ServerAccess, StaticToken } from "../../api/server-access.ts";
import { readRecord } from "../../foundations/formats/csv.ts";
import { parseBool } from "../../foundations/formats/pflag.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import type { Flags } from "./component-flags.ts";
import { decodeStrictly, type FileFormat, readFile } from "./versioned-file.ts";

/** Some of the settings, and those among them that have no effect. */
export interface AccessPart {
  readonly access: ServerAccess;
  readonly ignored?: readonly string[];
}

interface Configuration {
  readonly jwt?: readonly unknown[];
  readonly anonymous?: { readonly enabled?: boolean; readonly conditions?: readonly { readonly path?: string }[] };
}

const FILE: FileFormat = {
  kind: "AuthenticationConfiguration",
  apiVersions: ["v1", "v1beta1", "v1alpha1"].map((version) => `apiserver.config.k8s.io/${version}`),
  scheme: "pkg/kubeapiserver/options/authentication.go:853",
  fields: {
    jwt: { list: "interface {}" },
    anonymous: {
      struct: "AnonymousAuthConfig",
      fields: {
        enabled: "bool",
        conditions: { list: { struct: "AnonymousAuthCondition", fields: { path: "string" } } },
      },
    },
  },
};

export function readAuthentication(flags: Flags, disk: Disk, { modes }: ServerAccess): AccessPart | string {
  const path = flags.get("authentication-config") ?? "";
  if (path !== "" && [...flags.keys()].some((name) => name.startsWith("oidc-")))
    return "authentication-config file and oidc-* flags are mutually exclusive";
  const configuration = configurationAt(path, disk);
  if (typeof configuration === "string") return configuration;
  const { anonymous, jwt = [] } = configuration;
  const access = anonymous === undefined ? anonymousByFlag(flags, modes) : anonymousByFile(flags, anonymous);
  if (typeof access === "string") return access;
  const staticTokens = tokensAt(flags.get("token-auth-file") ?? "", disk);
  if (typeof staticTokens === "string") return staticTokens;
  return {
    access: { ...access, staticTokens },
    ignored: jwt.length === 0 ? [] : ["jwt in --authentication-config"],
  };
}

/** AlwaysAllow turns the flag off, because everybody would be an administrator. */
function anonymousByFlag(flags: Flags, modes: readonly string[] = []): ServerAccess {
  const isOn = parseBool(flags.get("anonymous-auth") ?? "true") === true && !modes.includes("AlwaysAllow");
  return isOn ? {} : { anonymousPaths: [] };
}

function anonymousByFile(
  flags: Flags,
  { enabled = false, conditions = [] }: NonNullable<Configuration["anonymous"]>,
): ServerAccess | string {
  if (flags.has("anonymous-auth"))
    return "anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field is configured in authentication configuration file";
  const paths = conditions.map(({ path = "" }) => path);
  if (paths.length === 0) return enabled ? {} : { anonymousPaths: [] };
  if (enabled) return { anonymousPaths: paths };
  const value = JSON.stringify(paths.map((path) => ({ Path: path })));
  return `invalid authentication configuration: anonymous.conditions: Invalid value: ${value}: enabled should be set to true when conditions are defined`;
}

function configurationAt(path: string, disk: Disk): Configuration | string {
  if (path === "") return {};
  const file = readFile(disk, path);
  const decoded = "problem" in file ? file : decodeStrictly(file.value, FILE);
  return "problem" in decoded
    ? `failed to load authentication configuration from file "${path}": ${decoded.problem}`
    : (decoded.value as Configuration);
}

/** Source: apiserver/pkg/authentication/token/tokenfile. */
function tokensAt(path: string, disk: Disk): readonly StaticToken[] | string {
  const lines = path === "" ? [] : (fileAt(disk, path)?.text ?? "").split(/\r?\n/);
  const tokens: StaticToken[] = [];
  for (const [index, line] of lines.entries()) {
    if (line === "") continue;
    const record = readRecord(line);
    if ("problem" in record) return record.problem.replace("line 1", `line ${index + 1}`);
    if (record.length < 3)
      return `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${record.length}`;
    const [token = "", name = "", uid = "", groups] = record;
    tokens.push({ token, name, uid, groups: groups?.split(",") ?? [] });
  }
  return tokens;
}
