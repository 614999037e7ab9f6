// Whether a component reaches the API server. Not modeled: an address that appears or goes after the component's start.
import { dialedBy } from "../../api/dial-result.ts";
import { ENDPOINT_NAME, hostProblem } from "../../api/x509/host-names.ts";
import { dial } from "../os/connections/dial.ts";
import type { ClientSite } from "../os/connections/resolver.ts";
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
  const problem = verifiesName && dialed.certified !== undefined ? hostProblem(dialed.certified, host) : undefined;
  return problem && `tls: failed to verify certificate: x509: ${problem}`;
}
