// Whether a component reaches the API server. Not modeled: an address that appears or goes after the component's start.
import { DIAL_MILLIS, type Dialed, dialedBy } from "../../api/dial-result.ts";
import { ENDPOINT_NAME, hostProblem } from "../../api/x509/host-names.ts";
import { readCertificate } from "../../api/x509/read-certificate.ts";
import { dial } from "../os/connections/dial.ts";
import { type ClientSite, resolve } from "../os/connections/resolver.ts";
import { API_PORT } from "../os/connections/well-known.ts";

export interface ComponentSite extends ClientSite {
  readonly apiServerIp?: string | undefined;
}

/** Why a component cannot reach the API server at the `server` of its kubeconfig; undefined if it can. */
export function connectionProblem(
  url: string,
  site: ComponentSite,
  { verifiesName = true }: { readonly verifiesName?: boolean } = {},
): string | undefined {
  const bare = url.replaceAll(/["']/g, "");
  const target = bare.startsWith("https:") ? dialedBy(bare) : undefined;
  if (target === undefined) return `the server URL ${url} does not begin with https://`;
  const { host, port } = target;
  // The path to the advertised address is a standing one, which connections/paths.ts tests.
  if ([site.apiServerIp, "control-plane", ENDPOINT_NAME].includes(host))
    return port === API_PORT ? undefined : `dial tcp ${host}:${port}: connect: connection refused`;
  const dialed = dial(target, site);
  if ("problem" in dialed) return dialed.problem;
  return verifiesName ? nameProblem(target, site) : undefined;
}

function nameProblem({ host, port }: Dialed, site: ClientSite): string | undefined {
  const found = resolve(host, site);
  const hello = { kind: "http", port, path: "/", host, isTls: true, tls: { isHandshakeOnly: true } } as const;
  const answer = found.kind === "address" ? site.inside?.fetch(found.ip, hello, DIAL_MILLIS) : undefined;
  const session = answer?.kind === "accepted" && answer.tls?.kind === "session" ? answer.tls : undefined;
  const certificate = readCertificate(session?.chain[0]?.pem ?? "");
  const problem = certificate && hostProblem(certificate, host);
  return problem && `tls: failed to verify certificate: x509: ${problem}`;
}
