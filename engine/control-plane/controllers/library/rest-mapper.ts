// Finds the resource of a kind. After client-go restmapper/discovery.go; not modelled: the cache of discovery.
import { builtInKinds } from "../../../api/resource-kind.ts";
import type { Resource } from "../../../api-client/requests.ts";
import { isSuccess, send, type Sync } from "./sync.ts";

interface ApiGroup {
  /** The preferred version comes first. */
  readonly versions?: readonly { readonly version: string }[];
}

interface ApiResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string }[];
}

export function groupOf(apiVersion: string): string {
  return apiVersion.includes("/") ? apiVersion.split("/")[0] : "";
}

/** The resource in the group's preferred version. A kind may also be written entirely in lower case. */
export function* resourceOfKind(group: string, kind: string): Sync<Resource | undefined> {
  const isMeant = (other: string): boolean => other === kind || other.toLowerCase() === kind;
  const builtIn = builtInKinds.find((row) => row.group === group && isMeant(row.kind));
  if (builtIn !== undefined) return { group, version: builtIn.version, plural: builtIn.plural };
  if (group === "") return undefined;
  const { versions = [] } = yield* discover<ApiGroup>(`/apis/${group}`);
  for (const { version } of versions) {
    const { resources = [] } = yield* discover<ApiResourceList>(`/apis/${group}/${version}`);
    const found = resources.find((row) => !row.name.includes("/") && isMeant(row.kind));
    if (found !== undefined) return { group, version, plural: found.name };
  }
  return undefined;
}

function* discover<Document>(path: string): Sync<Partial<Document>> {
  const response = yield* send({ method: "GET", path });
  return isSuccess(response) ? (response.body as Document) : {};
}
