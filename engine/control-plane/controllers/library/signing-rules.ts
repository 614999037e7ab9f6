// After kubernetes v1.36 pkg/apis/certificates/helpers.go, pkg/controller/certificates/signer/signer.go.
import type { CertificateSigningRequest } from "../../../api/generated/stored.ts";
import {
  COMMON_NAME,
  ORGANIZATION,
  readSigningRequest,
  type SigningRequest,
} from "../../../api/x509/signing-request.ts";

/**
 * Returns why the signer would reject a request, even an approved one. The API server deals with unparsable requests.
 */
export function signingProblem({ spec }: CertificateSigningRequest): string | undefined {
  const request = readSigningRequest(spec.request);
  if (request === undefined) return undefined;
  const { signerName, usages = [] } = spec;
  if (signerName === "kubernetes.io/kube-apiserver-client") return clientProblem(usages);
  const problems = SIGNER_RULES[signerName]?.(request, usages) ?? [];
  return problems.find(([isViolated]) => isViolated)?.[1];
}

function clientProblem(usages: readonly string[]): string | undefined {
  const invalidUsage = usages.find((usage) => !CLIENT_USAGES.includes(usage));
  if (invalidUsage !== undefined) return `invalid usage for client certificate: ${invalidUsage}`;
  return usages.includes("client auth") ? undefined : "missing required usage for client certificate: client auth";
}

const CLIENT_USAGES: readonly string[] = ["digital signature", "key encipherment", "client auth"];
const SERVER_USAGES: readonly string[] = ["digital signature", "key encipherment", "server auth"];

type RuleResult = readonly [isViolated: boolean, message: string];

/** The rules of each kubelet signer, in upstream's order. */
const SIGNER_RULES: Readonly<
  Record<string, (request: SigningRequest, usages: readonly string[]) => readonly RuleResult[]>
> = {
  "kubernetes.io/kube-apiserver-client-kubelet": (request, usages) => [
    requireNodesOrganization(request),
    ...["DNS", "Email", "IP", "URI"].map((kind) => forbidAltNames(request, kind)),
    requireNodeCommonName(request),
    requireUsages(usages, CLIENT_USAGES),
  ],
  "kubernetes.io/kubelet-serving": (request, usages) => [
    requireNodesOrganization(request),
    [!hasAltName(request, "DNS") && !hasAltName(request, "IP"), "DNS or IP subjectAltName is required"],
    ...["Email", "URI"].map((kind) => forbidAltNames(request, kind)),
    requireUsages(usages, SERVER_USAGES),
    requireNodeCommonName(request),
  ],
};

function requireNodesOrganization({ subject }: SigningRequest): RuleResult {
  return [subject(ORGANIZATION).join() !== "system:nodes", "subject organization is not system:nodes"];
}

function requireNodeCommonName({ subject }: SigningRequest): RuleResult {
  const name = subject(COMMON_NAME).at(-1) ?? "";
  return [!name.startsWith("system:node:"), "subject common name does not begin with system:node:"];
}

/** The choices of a GeneralName by their tags. Source: RFC 5280, section 4.2.1.6. */
const TAGS: Readonly<Record<string, number>> = { Email: 0x81, DNS: 0x82, URI: 0x86, IP: 0x87 };

function hasAltName({ alternatives }: SigningRequest, kind: string): boolean {
  return alternatives.some(({ tag }) => tag === TAGS[kind]);
}

function forbidAltNames(request: SigningRequest, kind: string): RuleResult {
  return [hasAltName(request, kind), `${kind} subjectAltNames are not allowed`];
}

/** "key encipherment" is optional, because only RSA keys need it. */
function requireUsages(usages: readonly string[], required: readonly string[]): RuleResult {
  const requested = [...new Set([...usages, "key encipherment"])].toSorted().join();
  return [requested !== required.toSorted().join(), `usages did not match [${required.join(" ")}]`];
}
