import { withFluxStart } from "../../addons/flux/start.ts";
import { addonPrograms, lazyProgram } from "../../addons/index.ts";
import { kubeApiServer } from "../../control-plane/apiserver/kube-apiserver.ts";
import { commandHost } from "../../clients/library/command-host.ts";
import { policyAgent } from "../../addons/network-policy/policy-agent.ts";
import { mailbox } from "../../clients/library/mailbox.ts";
import { controllerPrograms } from "../../control-plane/controllers/index.ts";
import { coredns } from "../../network/dns/coredns.ts";
import { docker } from "../../clients/docker/docker.ts";
import { database } from "../../network/external/database.ts";
import { nameServer } from "../../network/external/name-server.ts";
import { outsideHost } from "../../network/external/outside-host.ts";
import { traffic } from "../../network/external/traffic.ts";
import { etcd } from "../../control-plane/etcd/etcd.ts";
import { etcdBackup } from "../../clients/etcdctl/backup-schedule.ts";
import { etcdTools } from "../../clients/etcdctl/etcd-tools.ts";
import type { Process } from "../../foundations/kernel/process.ts";
import type { Programs } from "../../foundations/kernel/world.ts";
import { kustomize } from "../../clients/kubectl/kustomize/build.ts";
import { flux } from "../../clients/flux/flux.ts";
import { git } from "../../clients/git/git.ts";
import { gitServer } from "../../network/external/git-server.ts";
import { helm } from "../../clients/helm/helm.ts";
import { kubectl } from "../../clients/kubectl/kubectl.ts";
import { kubelet } from "../../node/kubelet/kubelet.ts";
import { kubeProxy } from "../../network/kube-proxy/kube-proxy.ts";
import { containerd } from "../../node/container-runtime/containerd.ts";
import { registryServer } from "../../node/container-runtime/registry/process.ts";
import { kubeScheduler } from "../../control-plane/scheduler/kube-scheduler.ts";
import { curl, withUrlFetching, wget } from "../../clients/laptop/curl.ts";
import { shell } from "../../clients/laptop/shell.ts";
import { learnerProgram } from "../../clients/laptop/learner-program.ts";
import { remoteClient } from "../../clients/laptop/remote-client.ts";
import { scp } from "../../clients/laptop/scp.ts";
import { ssh } from "../../clients/laptop/ssh.ts";
import { laptopTools } from "../../clients/laptop/laptop.ts";
import type { Tools } from "../../clients/laptop/tool.ts";
import { promtool } from "../monitoring/promtool.ts";
import { prometheusServer } from "../monitoring/server.ts";
import { shopCustomers } from "../tea-shop/customers.ts";
import { shopLedger } from "../tea-shop/ledger.ts";
import { withDialing } from "../../clients/laptop/with-dialing.ts";
import { withHostsFile } from "../../clients/laptop/hosts-file.ts";

export const KUBECTL_AGENT = "kubectl/v1.36.2 (linux/amd64) kubernetes/1c33ad4";

/** What the learner's shell can run. */
const tools: Tools = new Map([
  ...laptopTools,
  ["kubectl", withUrlFetching(withDialing(withHostsFile(kubectl)))],
  ["k", withUrlFetching(withDialing(withHostsFile(kubectl)))],
  ["kustomize", (invocation) => kustomize.run(invocation)],
  ["node", (invocation) => learnerProgram.run(invocation)],
  ["flux", withDialing(withHostsFile((invocation) => flux.run(invocation)))],
  ["git", (invocation) => git.run(invocation)],
  ["helm", withDialing(withHostsFile((invocation) => helm.run(invocation)))],
  ["docker", (invocation) => docker.run(invocation)],
  ["podman", (invocation) => docker.run(invocation)],
  ["promtool", withUrlFetching((invocation) => promtool(invocation))],
  ["scp", scp],
  ["ssh", ssh],
  ["wget", wget],
  ["etcdctl", withHostsFile((invocation) => etcdTools.etcdctl(invocation))],
  ["etcdutl", (invocation) => etcdTools.etcdutl(invocation)],
  ["curl", curl(withHostsFile((invocation) => etcdTools.curl(invocation)))],
]);

const command = commandHost((line, invocation) => shell(line, invocation, tools));

/** A container's kubectl downloads nothing. */
const clientTools: Tools = new Map([...tools, ["kubectl", withDialing(withHostsFile(kubectl))]]);

/** Reads the server's members only when a world runs it, so that its module can load on demand. */
const prometheus: typeof prometheusServer & { readonly name: string } = {
  name: "prometheus",
  start: (birth) => prometheusServer.start(birth),
  step: (state, message, moment) => prometheusServer.step(state, message, moment),
  witness: (state, sight) => prometheusServer.witness(state, sight),
};

/** Every component; the kernel delivers to each only what is addressed to it. */
const components: readonly Process<unknown, unknown>[] = [
  etcd,
  withFluxStart(kubeApiServer),
  kubeScheduler,
  containerd,
  kubelet,
  kubeProxy,
  policyAgent,
  coredns,
  traffic,
  outsideHost,
  database,
  nameServer,
  registryServer,
  { ...lazyProgram("git-server", () => gitServer), restart: (state) => ({ state, effects: [] }) },
  lazyProgram("shop-customers", () => shopCustomers),
  lazyProgram("shop-ledger", () => shopLedger),
  etcdBackup,
  prometheus,
  mailbox,
  lazyProgram("remote-client", () => remoteClient(clientTools, KUBECTL_AGENT)),
  command,
  ...controllerPrograms,
  ...addonPrograms,
];

/** The code of every component by the name of its program. A world holds only the names. */
export const programs: Programs = new Map(components.map((program) => [program.name, program] as const));
