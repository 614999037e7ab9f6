import { advance, exec, type World } from "@workbook/engine";
import { type Experiments, type LabNamed, startFile } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import { afterCommands, withManifest, printedBy, SECOND, applyAndWait, worldOf } from "../../authoring/small-world.ts";
import { truthOf } from "../../grading/truth.ts";
import { clusterWithDns, COREFILE, RESOLVER, WAIT_FOR_COREDNS } from "./corefile.ts";
import { dnsQueriesFor } from "./how-many-queries/queries.ts";

import { canResolve, recordsOf } from "./look-up.ts";
import { SHOP_SERVICES } from "./shop-services.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const NODES = [{ name: "worker-1" }];
const CLIENT = "kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 100000";
const ZONE = "shop.svc.cluster.local";

/** The Services of the namespace `shop`, and a client Pod. */
function withShopServices(): World {
  return advance(afterCommands(withManifest(worldOf(NODES), SHOP_SERVICES), CLIENT), { for: 10 * SECOND });
}

function resolvesTo(name: string): string {
  const [first = ""] = recordsOf(withShopServices(), `${name}.${ZONE}`);
  if (first === "") return "nothing";
  return first.startsWith("10.96.") ? "cluster-ip" : "pods";
}

function unnamedPort(): string {
  return recordsOf(withShopServices(), `_smtp._tcp.mail.${ZONE}`, "SRV").length === 0 ? "named" : "all";
}

function missingRecord(): string {
  const { stdout } = exec(withShopServices(), `kubectl exec client -- dig web.${ZONE} AAAA`);
  return stdout.includes("NXDOMAIN") ? "no-name" : "no-record";
}

function podName(): string {
  return canResolve(withShopServices(), "client", "client.default.svc.cluster.local") ? "found" : "unknown";
}

/** Looks up a Service before and after it is created. */
function newService(): string {
  const name = "late.default.svc.cluster.local";
  const before = exec(withShopServices(), `kubectl exec client -- nslookup ${name}`).world;
  return canResolve(afterCommands(before, "kubectl create service clusterip late --tcp=80"), "client", name)
    ? "at-once"
    : "later";
}

/** Counts the names that the resolver tries with a search list of three domains. */
function countQueries({ name = "www.example.com" }: Values, lab: LabNamed): number {
  const manifest = ["services", "corefile", "client"]
    .map((file) => startFile(lab("how-many-queries"), `${file}.yaml`))
    .join("---\n");
  const world = afterCommands(applyAndWait(worldOf(NODES, clusterWithDns([RESOLVER])), manifest), WAIT_FOR_COREDNS);
  return dnsQueriesFor(advance(world, { for: 10 * SECOND }), String(name)).length;
}

function resolvConf(spec: object, before: readonly string[] = []): string {
  const world = afterCommands(worldOf(NODES, clusterWithDns()), WAIT_FOR_COREDNS, ...before);
  const line = `kubectl run client --image=busybox:1.36 --overrides='${JSON.stringify({ spec })}' -- sleep 100000`;
  return printedBy(
    advance(afterCommands(world, line), { for: 10 * SECOND }),
    "kubectl exec client -- cat /etc/resolv.conf",
  );
}

function hostNetwork(): string {
  return resolvConf({ hostNetwork: true }).includes("10.96.0.10") ? "cluster" : "node";
}

/** A Pod starts while there is no CoreDNS at all. */
function resolvConfWriter(): string {
  const stopCoreDns = "kubectl scale deployment coredns -n kube-system --replicas=0";
  return resolvConf({}, [stopCoreDns, "sleep 10"]).includes("10.96.0.10") ? "kubelet" : "coredns";
}

const EDIT_RESOLV_CONF = "kubectl exec client -- sh -c 'echo nameserver 192.0.2.1 > /etc/resolv.conf'";

/** Edits /etc/resolv.conf in a Pod, then recreates the Pod. */
function editResolvConf(): string {
  const written = afterCommands(withShopServices(), EDIT_RESOLV_CONF, "kubectl delete pod client --now", CLIENT);
  const text = printedBy(advance(written, { for: 10 * SECOND }), "kubectl exec client -- cat /etc/resolv.conf");
  return text.includes("192.0.2.1") ? "stays" : "gone";
}

function restartClientWithoutDns(): string {
  const stopCoreDns = "kubectl scale deployment coredns -n kube-system --replicas=0";
  const down = afterCommands(
    worldOf(NODES, clusterWithDns()),
    WAIT_FOR_COREDNS,
    CLIENT,
    "sleep 10",
    stopCoreDns,
    "sleep 10",
  );
  const restarted = afterCommands(down, "kubectl delete pod client --now", CLIENT, "sleep 10");
  return canResolve(restarted, "client", "kubernetes.default.svc.cluster.local") ? "client" : "coredns";
}

/** Makes CoreDNS forward to systemd-resolved's loopback address, which in its Pod is CoreDNS itself. */
function forwardingLoop(): string {
  const corefile = COREFILE.replace("/etc/resolv.conf", "127.0.0.53");
  const world = applyAndWait(afterCommands(worldOf(NODES, clusterWithDns()), WAIT_FOR_COREDNS), corefile);
  const restarted = afterCommands(world, "kubectl delete pods -n kube-system -l k8s-app=kube-dns", "sleep 20");
  return printedBy(restarted, "kubectl logs -n kube-system -l k8s-app=kube-dns").includes("Loop") ? "ends" : "runs";
}

/** Reuses the lab's run in which CoreDNS starts without the API server. */
function recordSource(_: Values, lab: LabNamed): string {
  const world = afterCommands(worldOf(NODES, clusterWithDns()), WAIT_FOR_COREDNS, CLIENT, "sleep 10");
  const { play, ...office } = lab("names-of-the-office");
  return truthOf({ ...office, handIn: [], play: { ...play, isWarm: () => true } }, world)["source"] as string;
}

export const experiments: Experiments = {
  "dns-cluster-ip": () => resolvesTo("web"),
  "dns-nobody-ready": () => resolvesTo("lazy"),
  "dns-unnamed-port": unnamedPort,
  "dns-missing-record": missingRecord,
  "dns-pod-name": podName,
  "dns-new-service": newService,
  "dns-queries": countQueries,
  "dns-dotted": (_, lab) => countQueries({ name: "www.example.com." }, lab),
  "dns-host-network": hostNetwork,
  "dns-who-writes": resolvConfWriter,
  "dns-file-by-hand": editResolvConf,
  "dns-what-helps": restartClientWithoutDns,
  "dns-source": recordSource,
  "dns-loop": forwardingLoop,
};
