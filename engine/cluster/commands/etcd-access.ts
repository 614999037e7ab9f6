import type { CallPlace } from "../../clients/library/command.ts";
import { allEtcdPlaces } from "../boot/clusters.ts";
import { etcdMemberLocations, etcdServers } from "../boot/etcd-topology.ts";
import { controlPlaneIpOf, type Topology } from "../boot/topology.ts";

/** Where kubeadm keeps a client certificate for etcd's health checks (https://kubernetes.io/docs/setup/best-practices/certificates/). */
const PKI = "/etc/kubernetes/pki/etcd";

/** The environment variables that let the learner's `etcdctl` find the members and authenticate to them. */
export function etcdEnvironment(topology: Topology): Readonly<Record<string, string>> {
  const servers = etcdServers(topology.etcd);
  const members = etcdMemberLocations(topology.etcd, controlPlaneIpOf(topology));
  const urls = members.filter((member) => servers.includes(member.address)).map((member) => member.clientUrl);
  if (urls.every((url) => url.startsWith("http:"))) return { ETCDCTL_ENDPOINTS: urls.join(",") };
  return {
    ETCDCTL_ENDPOINTS: urls.join(","),
    ETCDCTL_CACERT: `${PKI}/ca.crt`,
    ETCDCTL_CERT: `${PKI}/healthcheck-client.crt`,
    ETCDCTL_KEY: `${PKI}/healthcheck-client.key`,
  };
}

/** Where etcd listens for clients: by address and by name of the machine. */
export function etcdCalls(topology: Topology): readonly CallPlace[] {
  return allEtcdPlaces(topology).flatMap(({ name, address, clientUrl }) => {
    const hostAndPort = clientUrl.replace(/^\w+:\/\//, "");
    return [hostAndPort, `${name}:2379`].map((endpoint) => ({
      place: endpoint,
      address,
      isSecure: clientUrl.startsWith("https:"),
    }));
  });
}
