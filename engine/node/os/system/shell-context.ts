// The files, programs and namespaces that a shell on a node can use.
import { clientOn } from "./clients.ts";
import { installation } from "../packages/index.ts";
import { KUBERNETES_PACKAGES, systemOf } from "./system.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { stopDetached } from "./background.ts";
import { nodeViewOf } from "../files/node-view.ts";
import { hostVolumesOf } from "../files/node-disk.ts";
import { startKubelet } from "./kubelet-service.ts";
import { services } from "./services.ts";
import type { NodeMachine } from "./units.ts";
import type { Moment } from "../../../foundations/kernel/process.ts";
import { notSimulated, quotedWords, stdoutResult } from "../../../foundations/posix/tool.ts";
import { openssl } from "./openssl.ts";
import { TOOLS } from "../processes/advance.ts";
import { isRunning } from "../processes/detached.ts";
import type { CriClient } from "../../container-runtime/crictl/calls.ts";
import { networkAccess } from "../connections/network-access.ts";
import { cgroupVersionOf } from "./machine-boot.ts";
import { powerTools } from "./power.ts";
import { machineView, withFreeSpace } from "../processes/node-load.ts";
import { NETWORK_PATH } from "../files/kernel-files.ts";
import { FIRST_PID } from "./proc-files.ts";
import { nodeFile } from "./files.ts";
import { NODE_APPLETS, stat } from "./machine.ts";
import { type HostProcess, processesOf } from "./processes.ts";
import { nodeTools } from "./node-tools.ts";
import type { SystemSnapshot } from "./ps-columns.ts";
import { bindNslookup, host } from "../applets/bind-nslookup.ts";
import { NETWORK_TOOLS } from "../applets/network-tools.ts";
import { socketsIn, socketsOfContainer, socketsOfNode, ss } from "./sockets.ts";
import { pki } from "../../component-startup/index.ts";
import { packetTools } from "../network-tools/tools.ts";
import { PLUGIN_DIRECTORY, PLUGINS } from "../files/plugin-files.ts";
import { nft, plainIpvsadm } from "./packet-rules.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import type { SignalMessage } from "../processes/process-table.ts";
import { hostNetworkOf } from "../connections/container-network.ts";
import { contextFor, insideOf } from "../../container-runtime/run.ts";
import type { RuntimeState } from "../../state.ts";
import type { TaskContext, Program, LoggedRequest } from "../processes/task.ts";

/** The tools of the `installation` part. */
const INSTALLERS =
  "containerd apt apt-get apt-cache apt-mark dpkg dpkg-query gpg lsmod modprobe rmmod mkswap swapoff swapon".split(" ");

export function contextOf(state: RuntimeState, moment: Moment, machine: NodeMachine): TaskContext {
  const visits: LoggedRequest[] = [];
  const detached = (state.detached ?? []).filter((process) => isRunning(process, moment.now));
  const processes = rememberedProcesses({ ...state, detached }, machine, moment.now);
  const networks = networkAccess(state, moment.now, { processes, isTraced: true });
  return {
    detached,
    now: moment.now,
    epochMillis: state.epochMillis,
    disk: {
      ...withFreeSpace(state, nodeViewOf(state).disk),
      machine: (path) =>
        NETWORK_PATH.test(path) || NETWORK_FILES.test(path)
          ? packetTools.fileAt(networks.open(), path, state.epochMillis)
          : nodeFile(machine.state, path, { now: moment.now, processes }),
    },
    visits,
    inside: hostNetworkOf(state, { now: moment.now, networks, visits }),
    networks,
    isNetworkAdmin: true,
    log: [],
    gaps: [],
    omissions: [],
    reads: [],
    environment: [
      ["HOME", "/root"],
      ["PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],
    ],
    workingDirectory: "/root",
    hostname: state.settings.node.name,
    memoryLimitBytes: undefined,
    chance: 0,
    takenPorts: () => [],
    servers: {},
    programs: programsOf(state, moment, { machine, processes }),
    isUninstalled: (name) => KUBERNETES_PACKAGES.includes(name) && !(name in systemOf(machine.state).packages),
    processes: () => [],
    machine: () => machineView(machine.state, moment.now),
    nextPid: Math.max(FIRST_PID, ...detached.map(({ pid }) => pid)) + 1,
    hasReadClock: false,
    hadOomKill: false,
    sent: [],
    tools: TOOLS,
  };
}

/** A walk through /proc asks for the processes at each file. */
function rememberedProcesses(state: RuntimeState, machine: NodeMachine, now: number): () => readonly HostProcess[] {
  let last: { readonly key: string; readonly processes: readonly HostProcess[] } | undefined;
  return () => {
    const services = machine.services();
    const key = [
      ...services.map(({ isRunning: runs, history }) => `${runs} ${history.length}`),
      ...(state.detached ?? []).map(({ pid }) => pid),
    ].join();
    if (last?.key !== key) last = { key, processes: processesOf(state, services, now) };
    return last.processes;
  };
}

const NETWORK_FILES = /^\/(?:(?:var\/)?run\/netns|var\/lib\/misc\/dnsmasq\.leases$)/;

interface NodeAccess {
  readonly machine: NodeMachine;
  readonly processes: () => readonly HostProcess[];
}

const generateMenu: Program = ({ words }) => nodeTools.generateMenu(words);

const PROGRAMS: Readonly<Record<string, Program>> = {
  "grub-mkconfig": generateMenu,
  "update-grub": generateMenu,
  "update-grub2": generateMenu,
  mount: () => notSimulated("mount", "this program on a node"),
  sudo,
  su: sudo,
  watch: ({ words }) => nodeTools.watch(words),
  useradd: (call, context) => nodeTools.addAccount(call, context),
  groupadd: (call, context) => nodeTools.addAccount(call, context),
  ...NETWORK_TOOLS,
  ping: (call, context) => packetTools.ping(call, context, "iputils"),
  bird: (call, context) => packetTools.bird(call, context),
  birdc: (call, context) => packetTools.birdc(call, context),
  dhcpcd: (call, context) => packetTools.dhcpcd(call, context),
  dnsmasq: (call, context) => packetTools.dnsmasq(call, context),
  nslookup: bindNslookup,
  host,
  ...Object.fromEntries(
    PLUGINS.map((name) => [`${PLUGIN_DIRECTORY}/${name}`, (call, context) => packetTools.plugin(call, context)]),
  ),
};

function installersOf(machine: NodeMachine, moment: Moment): Record<string, Program> {
  const install: Program = (call, context) => installation.run(call, context, machine);
  return {
    ...Object.fromEntries(INSTALLERS.map((name) => [name, install])),
    kubeadm: (call, context) =>
      pki.kubeadm(context, {
        call,
        machine,
        startKubelet: () => startKubelet(syncFiles(machine, context).state, moment),
      }),
  };
}

function programsOf(state: RuntimeState, moment: Moment, { machine, processes }: NodeAccess): Record<string, Program> {
  const { now } = moment;
  const snapshot = (): SystemSnapshot => ({
    now,
    epochMillis: state.epochMillis,
    memoryBytes: machineView(state, now).memoryBytes,
  });
  const search: Program = ({ words }) => nodeTools.pgrep(words, processes());
  const criClient: CriClient = { state, self: moment.self, emit: machine.emit, calls: 0 };
  const toContainer = (request: SignalMessage): void =>
    machine.emit({ kind: "send", to: moment.self, message: request });
  const isStopped = (): boolean => machine.state.containerd?.isStopped === true;
  const signal: Program = ({ words }, context) =>
    nodeTools.kill(words, { processes: processes(), send: toContainer, stop: (pid) => stopDetached(context, pid) });
  return {
    ...installersOf(machine, moment),
    ...Object.fromEntries(["kubectl", "etcdctl", "etcdutl"].map((name) => [name, clientOn(name, state, machine)])),
    openssl,
    stat: (call, context) => stat(call, context, cgroupVersionOf(state)),
    ...powerTools(machine),
    ...NODE_APPLETS,
    crictl: (call) => nodeTools.crictl(call, { now, processes, client: criClient, isStopped: isStopped() }),
    systemctl: ({ words }, context) => services.systemctl(words, syncFiles(machine, context), context),
    ctr: (call, context) => nodeTools.ctr(call, context, criClient),
    service: ({ words: [, unit = "", ...rest] }, context) =>
      services.systemctl(["systemctl", ...rest, unit], syncFiles(machine, context), context),
    journalctl: ({ words }, context) => services.journalctl(words, syncFiles(machine, context)),
    dmesg: ({ words }) => services.dmesg(words, state),
    kubelet: ({ words }) =>
      words[1] === "--version"
        ? stdoutResult(`Kubernetes ${systemOf(machine.state).packages["kubelet"]}\n`)
        : notSimulated("kubelet", "running it by hand", { instead: "use systemctl" }),
    ps: ({ words }) => nodeTools.ps(words, processes(), snapshot()),
    top: ({ words }) => nodeTools.top(words, processes(), { ...snapshot(), machine: machineView(machine.state, now) }),
    pgrep: search,
    pidof: search,
    kill: signal,
    pkill: signal,
    killall: signal,
    lsns: ({ words }) => nodeTools.lsns(words, processes()),
    lsof: ({ words }, context) =>
      nodeTools.lsof(words, {
        listeners: [...visibleSockets(state, processes(), context), ...socketsIn(context)],
        processes: processes(),
        node: state.settings.node,
      }),
    ss: ({ words }, context) => ss(words, context, visibleSockets(state, processes(), context)),
    ...PROGRAMS,
    netstat: (call, context) =>
      packetTools.netstat(call, context, "iproute2", [
        ...visibleSockets(state, processes(), context),
        ...socketsIn(context),
      ]),
    ipvsadm: (call, context) => plainIpvsadm(call, context, state) ?? packetTools.ipvsadm(call, context),
    nft: ({ words }) => nft(words, state),
    unshare: ({ words }, context): AppletResult =>
      nodeTools.unshare(words, {
        context,
        processes,
        viewOf: (visible, self) => ({
          programs: programsOf(state, moment, { machine, processes: () => visible }),
          disk: {
            ...context.disk,
            machine: (path) =>
              NETWORK_PATH.test(path)
                ? context.disk.machine?.(path)
                : nodeFile(state, path.replace("/proc/self/", `/proc/${self.pid}/`), { now, processes: () => visible }),
          },
        }),
      }),
    nsenter: (call, context): AppletResult =>
      enterNamedNetns(call, context) ??
      nodeTools.nsenter(call.words, {
        processes: processes(),
        context,
        contextOf: (process) => contextIn(state, process, context),
      }),
  };
}

/** For callers other than the shell, which runs the words itself. */
function sudo({ words }: AppletCall): AppletResult {
  const command = nodeTools.sudo(words);
  return "code" in command ? command : { ...stdoutResult(""), script: quotedWords(command) };
}

/** The listeners of the node, or of the Pod whose network namespace the command has entered. */
function visibleSockets(
  state: RuntimeState,
  processes: readonly HostProcess[],
  context: TaskContext,
): ReturnType<typeof socketsOfNode> {
  if (context.inside?.isHostNetwork === true) return socketsOfNode(state, processes);
  const isInside = (process: HostProcess): boolean =>
    contextIn(state, process, context)?.inside?.space === context.inside?.space;
  return processes.filter(isInside).flatMap(socketsOfContainer);
}

/** Updates the machine's state with the files that the command line has written so far. */
function syncFiles(machine: NodeMachine, { disk }: TaskContext): NodeMachine {
  machine.state = { ...machine.state, hostVolumes: hostVolumesOf(disk) };
  return machine;
}

/** `nsenter --net=/run/netns/NAME COMMAND…` is `ip netns exec NAME COMMAND…`. */
function enterNamedNetns({ words, ...call }: AppletCall, context: TaskContext): AppletResult | undefined {
  const [, name] = /^--net=\/(?:var\/)?run\/netns\/(.+)$/.exec(words[1] ?? "") ?? [];
  if (name === undefined) return undefined;
  return packetTools.ip(
    { ...call, words: ["ip", "netns", "exec", name, ...(words.length > 2 ? words.slice(2) : ["bash"])] },
    context,
    "iproute2",
  );
}

/** The context of a Pod's process. The pause process has no files or tools of its own. */
function contextIn(
  state: RuntimeState,
  { within, sandbox }: HostProcess,
  context: TaskContext,
): TaskContext | undefined {
  const { networks = networkAccess(state, context.now) } = context;
  if (within !== undefined) return contextFor(state, within.container, context.now, networks);
  if (sandbox === undefined) return undefined;
  return {
    ...context,
    inside: insideOf(state, sandbox, { now: context.now, visits: [], networks }),
    hostname: sandbox.config.hostname,
    ...(sandbox.config.isHostIpc === true
      ? {}
      : { ipc: { table: values(sandbox.volumes).find(({ ipc }) => ipc !== undefined)?.ipc ?? [], isBorrowed: true } }),
  };
}
