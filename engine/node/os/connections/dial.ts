import { DIAL_MILLIS, type Dialed, type DialResult, dialResultOf } from "../../../api/dial-result.ts";
import { type ClientSite, resolve } from "./resolver.ts";

/** Connects from a node or a container, to learn whether an API server listens at the address. */
export function dial(target: Dialed, site: ClientSite): DialResult {
  const found = resolve(target.host, site);
  if (found.kind !== "address") return dialResultOf(target, undefined);
  const { port } = target;
  return dialResultOf({ host: found.ip, port }, site.inside?.fetch(found.ip, { kind: "tcp", port }, DIAL_MILLIS));
}
