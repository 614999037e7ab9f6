// The servers that a kubectl or etcdctl reaches from a node or a container.
import type { ClientLaunch } from "../../foundations/posix/remote.ts";
import type { KnownServers } from "../library/command-settings.ts";

/** On a node, a client knows the same servers as ssh. In a container, it has no identity but the credentials in its files. */
export function serversFor({ node, place }: ClientLaunch, userAgent: string): KnownServers {
  if (place.kind === "node") {
    const known = place.servers as KnownServers;
    const { calls = [] } = known;
    const own = calls.filter((call) => call.place === `${node}:2379`);
    const loopback = own.flatMap((call) => LOOPBACK.map((host) => ({ ...call, place: `${host}:2379` })));
    const refused = place.refusedHosts.map((host) => `${host}:2379`);
    return { ...known, calls: [...calls, ...loopback].filter((call) => !refused.includes(call.place)) };
  }
  const { server, urls, isCutOff, etcd } = place;
  return {
    server,
    servers: urls.map((url) => ({ url, address: server })),
    caller: { userAgent, identity: { user: "", groups: [] } },
    isAnonymous: true,
    ...(etcd && { calls: etcd.places.map((name) => ({ place: name, address: etcd.address, isSecure: true })) }),
    ...(isCutOff ? { serverCertificateError: "dial tcp 10.96.0.1:443: i/o timeout" } : {}),
  };
}

const LOOPBACK: readonly string[] = ["127.0.0.1", "localhost"];
