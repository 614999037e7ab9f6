// Validates a webhook's clientConfig. Follows kubernetes v1.36
// staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go.
import { dns1035LabelProblems, dnsSubdomainProblems, portNumberProblems } from "../../../api/names.ts";
import { invalid, required } from "./validation/field-error.ts";
import { type Errors, isSet, addInvalidErrors } from "./validation/rules.ts";

export interface WebhookClient {
  readonly url?: string;
  readonly service?: {
    readonly name?: string;
    readonly namespace?: string;
    readonly path?: string;
    readonly port?: number;
  };
}

export function validateWebhookClient({ url, service }: WebhookClient, path: string, errors: Errors): void {
  if ((url === undefined) === (service === undefined))
    return void errors.push(required(path, "exactly one of url or service is required"));
  if (url !== undefined) validateUrl(url, `${path}.url`, errors);
  if (service === undefined) return;
  const { name, namespace, port = 443 } = service;
  // Upstream's callers swap the name and namespace arguments, so each error names the other field.
  if (!isSet(namespace)) errors.push(required(`${path}.service.name`));
  if (!isSet(name)) errors.push(required(`${path}.service.namespace`));
  const problems = portNumberProblems(port);
  if (problems.length > 0)
    errors.push(invalid(`${path}.service.port`, port, `port is not valid: ${problems.join(", ")}`));
  validateUrlPath(service.path, `${path}.service.path`, errors);
}

function validateUrlPath(urlPath: string | undefined, path: string, errors: Errors): void {
  if (urlPath === undefined || urlPath === "/" || urlPath === "") return;
  if (urlPath === "//") return void errors.push(invalid(path, urlPath, "segment[0] may not be empty"));
  if (!urlPath.startsWith("/")) errors.push(invalid(path, urlPath, "must start with a '/'"));
  const tail = urlPath.slice(1);
  const segments = (tail.endsWith("/") ? tail.slice(0, -1) : tail).split("/");
  for (const [index, segment] of segments.entries()) {
    const problems = segment === "" ? ["may not be empty"] : dnsSubdomainProblems(segment);
    for (const problem of problems)
      errors.push(invalid(path, urlPath, `segment[${index}]${segment === "" ? " " : ": "}${problem}`));
  }
}

/** Captures the scheme, authority, query and fragment. */
const urlPattern = /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/i;
const formatHint = "; desired format: https://host[/path]";

/** Each error shows the part that is wrong. */
function validateUrl(url: string, path: string, errors: Errors): void {
  const [, scheme = "", authority = "", query = "", fragment = ""] = urlPattern.exec(url) ?? [];
  const atSignIndex = authority.lastIndexOf("@");
  if (scheme.toLowerCase() !== "https")
    errors.push(invalid(path, scheme.toLowerCase(), `'https' is the only allowed URL scheme${formatHint}`));
  if (authority.slice(atSignIndex + 1) === "") errors.push(invalid(path, "", `host must be specified${formatHint}`));
  if (atSignIndex >= 0)
    errors.push(invalid(path, authority.slice(0, atSignIndex), "user information is not permitted in the URL"));
  if (fragment !== "") errors.push(invalid(path, fragment, "fragments are not permitted in the URL"));
  if (query !== "") errors.push(invalid(path, query, "query parameters are not permitted in the URL"));
}

/** Validates the review versions that a webhook accepts. The server must support at least one of them. */
export function validateReviewVersions(versions: readonly string[], path: string, errors: Errors): void {
  for (const [index, version] of versions.entries()) {
    const itemPath = `${path}[${index}]`;
    if (versions.indexOf(version) < index) errors.push(invalid(itemPath, version, "duplicate version"));
    else addInvalidErrors(dns1035LabelProblems(version), version, itemPath, errors);
  }
  if (!versions.includes("v1") && !versions.includes("v1beta1"))
    errors.push(invalid(path, versions, "must include at least one of v1, v1beta1"));
}
