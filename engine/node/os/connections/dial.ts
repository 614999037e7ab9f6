import { DIAL_MILLIS, type Dialed, type DialResult, dialResultOf } from "../../../api/dial-result.ts";
import { readCertificate } from "../../../api/x509/read-certificate.ts";
import { type ClientSite, resolve } from "./resolver.ts";

/** Connects from a node or a container, to learn whether an API server listens at the address. */
export function dial(target: Dialed, site: ClientSite): DialResult {
  const found = resolve(target.host, site);
  if (found.kind !== "address") return dialResultOf(target, undefined);
  const { host, port } = target;
  const { ip } = found;
  const result = dialResultOf({ host: ip, port }, site.inside?.fetch(ip, { kind: "tcp", port }, DIAL_MILLIS));
  if ("problem" in result) return result;
  const hello = { kind: "http", port, path: "/", host, isTls: true, tls: { isHandshakeOnly: true } } as const;
  const answer = site.inside?.fetch(ip, hello, DIAL_MILLIS);
  const session = answer?.kind === "accepted" && answer.tls?.kind === "session" ? answer.tls : undefined;
  const certificate = readCertificate(session?.chain[0]?.pem ?? "");
  return certificate
    ? { ...result, certified: { hosts: certificate.hosts, addresses: certificate.addresses } }
    : result;
}
