// Flags that a control plane component refuses at once. Source: the options' Validate functions in kubernetes v1.36.
import { goQuote } from "../../api/go/quote.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";
import { parseBool } from "../../foundations/formats/pflag.ts";
import { parseCidr, parseIpv4 } from "../../network/stack/address.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import { acceptsFlag, type Flags, parseFlags, findPositionalArgument } from "./component-flags.ts";
import { keyPairProblem } from "../../api/x509/pem-pair.ts";

/** Flags that name a file which is read at startup. Those of server-files have errors of their own. */
const FILE_FLAG =
  /^(?!audit-policy-file|encryption-provider-config).*(?:file|kubeconfig|^config|-config|^kubelet-client-(?:key|certificate))$/;

/** The readers of these files have their own errors for a missing one. */
const ACCESS_FILE_FLAG = /^(?:admission-control-config-file|authentication-config)$/;

const BOOLEAN_FLAG =
  /^(?:allow-privileged|enable-bootstrap-token-auth|anonymous-auth|leader-elect|profiling|allocate-node-cidrs|use-service-account-credentials)$/;

const KEY_PAIRS: readonly (readonly [certificate: string, key: string])[] = [
  ["tls-cert-file", "tls-private-key-file"],
  ["etcd-certfile", "etcd-keyfile"],
  ["kubelet-client-certificate", "kubelet-client-key"],
  ["proxy-client-cert-file", "proxy-client-key-file"],
  ["cluster-signing-cert-file", "cluster-signing-key-file"],
  ["cert-file", "key-file"],
  ["peer-cert-file", "peer-key-file"],
];

const REQUIRED_BY_API_SERVER: Readonly<Record<string, string>> = {
  "etcd-servers": "--etcd-servers must be specified",
  "service-account-issuer": "service-account-issuer is a required flag",
  "service-account-signing-key-file":
    "--service-account-signing-key-file and --service-account-issuer are required flags",
  "service-account-key-file": "either `--service-account-key-file` or `--service-account-signing-endpoint` must be set",
};

const MODES: readonly string[] = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"];

/** Source: kubernetes.io, Admission Control in Kubernetes. */
const PLUGINS: readonly string[] = (
  "AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass " +
  "DefaultStorageClass DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration ImagePolicyWebhook JobValidation " +
  "LimitPodHardAntiAffinityTopology LimitRanger MutatingAdmissionPolicy MutatingAdmissionWebhook NamespaceAutoProvision NamespaceExists NamespaceLifecycle " +
  "NodeDeclaredFeatureValidator NodeRestriction OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize PodGroupProtection PodGroupWorkloadExists " +
  "PodNodeSelector PodResizeValidator PodSecurity PodTolerationRestriction PodTopologyLabels Priority ResourceQuota RuntimeClass ServiceAccount " +
  "StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook"
).split(" ");

/** Returns the error with which the component exits, if its flags are invalid. */
export function validateFlags(component: string, args: readonly string[], disk: Disk): string | undefined {
  const flags = parseFlags(args);
  const positional = findPositionalArgument(args);
  const unknown = [...flags.keys()].find((name) => !acceptsFlag(component, name));
  const isEtcd = component === "etcd";
  if (positional !== undefined)
    return isEtcd
      ? `'${positional}' is not a valid flag`
      : `Error: "${component}" does not take any arguments, got ["${positional}"]`;
  if (unknown !== undefined)
    return isEtcd ? `flag provided but not defined: -${unknown}` : `Error: unknown flag: --${unknown}`;
  for (const [name, value] of flags) {
    const reason = syntaxProblem(name, value);
    if (reason !== undefined) return `Error: invalid argument "${value}" for "--${name}" flag: ${reason}`;
  }
  const missing = Object.entries(REQUIRED_BY_API_SERVER).find(
    ([name]) => component === "kube-apiserver" && !flags.has(name),
  );
  const problem = missing?.[1] ?? fileProblem(flags, disk) ?? valueProblem(flags);
  return problem && `"command failed" err=${goQuote(problem)}`;
}

function syntaxProblem(name: string, value: string): string | undefined {
  if (BOOLEAN_FLAG.test(name) && parseBool(value) === undefined)
    return `strconv.ParseBool: parsing "${value}": invalid syntax`;
  if (name === "secure-port" && !/^\d+$/.test(value)) return `strconv.ParseInt: parsing "${value}": invalid syntax`;
  const duration = name === "service-account-max-token-expiration" ? parseDuration(value) : undefined;
  if (duration?.kind === "refused") return duration.message;
  const isAddress = name === "advertise-address" || name === "bind-address";
  return isAddress && !value.includes(":") && parseIpv4(value) === undefined
    ? `failed to parse IP: "${value}"`
    : undefined;
}

function fileProblem(flags: Flags, disk: Disk): string | undefined {
  const [flag, path] =
    [...flags].find(
      ([name, value]) =>
        FILE_FLAG.test(name) && !ACCESS_FILE_FLAG.test(name) && value !== "" && fileAt(disk, value) === undefined,
    ) ?? [];
  if (flag !== undefined) return `${flag.endsWith("kubeconfig") ? "stat" : "open"} ${path}: no such file or directory`;
  const text = (name: string): string => fileAt(disk, flags.get(name) ?? "")?.text ?? "";
  return KEY_PAIRS.filter((pair) => pair.every((name) => flags.has(name)))
    .map(([certificate, key]) => keyPairProblem(text(certificate), text(key)))
    .find((problem) => problem !== undefined);
}

function valueProblem(flags: Flags): string | undefined {
  const findInvalid = (flag: string, isValid: (item: string) => boolean): string | undefined =>
    flags
      .get(flag)
      ?.split(",")
      .find((item) => item !== "" && !isValid(item));
  const mode = findInvalid("authorization-mode", (name) => MODES.includes(name));
  if (mode !== undefined) return `authorization-mode "${mode}" is not a valid mode`;
  for (const flag of ["enable-admission-plugins", "disable-admission-plugins"]) {
    const plugin = findInvalid(flag, (name) => PLUGINS.includes(name.trim()));
    if (plugin !== undefined) return `${flag} plugin "${plugin}" is unknown`;
  }
  const range = ["service-cluster-ip-range", "cluster-cidr"]
    .map((flag) => findInvalid(flag, (cidr) => cidr.includes(":") || parseCidr(cidr) !== undefined))
    .find((cidr) => cidr !== undefined);
  return range && `invalid CIDR address: ${range}`;
}
