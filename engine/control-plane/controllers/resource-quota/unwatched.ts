// Counts objects for `count/…` quotas that have no informer here: custom resources, and kinds that change very often.
// Upstream watches all of them (resource_quota_monitor.go).
import type { ResourceQuota } from "../../../api/generated/stored.ts";
import { builtInKinds } from "../../../api/resource-kind.ts";
import { getRequest } from "../../../api-client/requests.ts";
import { isSuccess, send, type Sync } from "../library/sync.ts";
import type { Amounts } from "./usage.ts";

const PREFIX = "count/";

/** Lists each unwatched resource and returns the counts by quota name. Omits unknown resources. */
export function* countUnwatched({ metadata, spec }: ResourceQuota, watched: ReadonlySet<string>): Sync<Amounts> {
  const counts: Record<string, string> = {};
  for (const name of Object.keys(spec?.hard ?? {})) {
    if (!name.startsWith(PREFIX) || watched.has(name.slice(PREFIX.length))) continue;
    const [plural, ...rest] = name.slice(PREFIX.length).split(".");
    const group = rest.join(".");
    const version = yield* versionOf(group, plural);
    if (version === undefined) continue;
    const target = { resource: { group, version, plural }, namespace: metadata.namespace };
    const response = yield* send(getRequest(target));
    if (isSuccess(response))
      counts[name] = String((response.body as { readonly items: readonly unknown[] }).items.length);
  }
  return counts;
}

function* versionOf(group: string, plural: string): Sync<string | undefined> {
  const known = builtInKinds.find((kind) => kind.group === group && kind.plural === plural);
  if (known !== undefined || group === "") return known?.version;
  const response = yield* send({ method: "GET", path: `/apis/${group}` });
  if (!isSuccess(response)) return undefined;
  return (response.body as { readonly preferredVersion: { readonly version: string } }).preferredVersion.version;
}
