import { client, WAIT_FOR_POD_START } from "../../../checks/network/network-pods.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { goal } from "../../../checks/goals.ts";
import { allowed, closed, DNS_PORTS, peer } from "../../../checks/network/policies.ts";
import { forPeers, unrestricted } from "../../../checks/network/policy-peers.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { CLUSTER_ADDRESSES, RESOLVER } from "../corefile.ts";
import { phrase } from "../../../model/phrase.ts";

/** Name servers that CoreDNS has no reason to ask: a public one, and the gateway in its upstream's subnet. */
const PUBLIC_SERVER = "198.51.100.53";
const FORBIDDEN_SERVERS = ["172.18.0.254", PUBLIC_SERVER];

/** A Pod that the policy selects. It has a shell, which the image of CoreDNS lacks. */
const PROBE_POD = "kube-system/like-coredns";

const COREDNS = [peer("kube-system", { "k8s-app": "kube-dns" })];

const withProbePod = trialsAfter(
  client("like-coredns", { namespace: "kube-system", labels: "k8s-app=kube-dns" }),
  client("neighbor", { namespace: "kube-system" }),
  WAIT_FOR_POD_START,
);

export const code: LabCode = {
  checks: {
    resolves: goal(
      trialsAfter()("resolves", ({ run }) => {
        const output = run("kubectl exec client -- dig api.example.com");
        return output.includes(RESOLVER.records["api.example.com"])
          ? undefined
          : (/status: \w+/.exec(output)?.[0] ?? phrase("no-response"));
      }),
      withProbePod("resolves/tcp", ({ opens }) => opens(PROBE_POD, RESOLVER.ip, 53)),
    ),
    narrow: goal(
      withProbePod(
        "narrow",
        ({ fails }) =>
          firstOf(FORBIDDEN_SERVERS, (ip) => fails(PROBE_POD, ip, 53)) ?? fails(PROBE_POD, RESOLVER.ip, 80),
      ),
      withProbePod("narrow/api", ({ opens }) => opens(PROBE_POD, "10.96.0.1", 443)),
      withProbePod("narrow/neighbors", ({ opens }) => opens("kube-system/neighbor", PUBLIC_SERVER, 53)),
      closed("narrow", [COREDNS, [RESOLVER.ip]], DNS_PORTS),
      forPeers("narrow", closed, ({ addresses }) => [COREDNS, addresses(RESOLVER.ip, ...CLUSTER_ADDRESSES)]),
      forPeers("narrow/neighbors", unrestricted, ({ podsWithout }) => [
        podsWithout("kube-system", "k8s-app", "kube-dns"),
        [PUBLIC_SERVER, peer("default", {})],
      ]),
      allowed("narrow/clients", [[peer("default", {}), peer("kube-system", {})], COREDNS], 53),
    ),
  },
};
