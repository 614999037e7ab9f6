// How systemd starts the kubelet, and whether it keeps running. After kubernetes v1.36 cmd/kubelet/app/server.go.
import { systemOf } from "./system.ts";
import { KUBELET_CONFIG, KUBELET_CONFIG_TEXT } from "../../../api/kubelet-configuration.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import type { Effect, Millis, Moment, Neighbour, Outcome } from "../../../foundations/kernel/process.ts";
import { RUNTIME_UNREACHABLE } from "../../container-runtime/cri.ts";
import { type Disk, fileAt } from "../files/file-system.ts";
import { hasKubeadmFiles } from "../files/host-paths.ts";
import { MANIFESTS } from "../files/manifest-directory.ts";
import { nodeDisk } from "../files/node-disk.ts";
import { pki } from "../../component-startup/index.ts";
import type { Answer } from "../../../network/stack/exchange.ts";
import type { ComponentSite } from "../../component-startup/server-address.ts";
import { awaitReply } from "../../queries.ts";
import type { RuntimeState } from "../../state.ts";
import {
  commandFailed,
  KUBELET_ENVIRONMENT,
  KUBELET_PROGRAM,
  KUBELET_UNITS,
  type KubeletFailure,
  type KubeletLaunch,
  NO_BOOTSTRAP,
  unitFilesOn,
} from "./kubelet-unit.ts";
import { cgroupVersionOf, withBootFiles } from "./machine-boot.ts";
import { gapIn, gapNote } from "../../../foundations/kernel/not-simulated.ts";

/** Source: kubeadm's kubelet.service, RestartSec=10. */
export const RESTART_MILLIS: Millis = 10_000;

/** By then a restarted kubelet has found its containers, and can compare its static Pods with their directory. */
const LISTING_MILLIS: Millis = 2000;

/** How many earlier failures the journal can explain. */
const FAILURES_MAX = 20;

/** Source: the journal of a kubelet 1.36.1 on a machine with cgroup v1. */
const CGROUP_V1_ERROR =
  "failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. " +
  "cgroup v1 support is unsupported and will be removed in a future release, path: &TypeMeta{Kind:,APIVersion:,}";

function diskIn(state: RuntimeState): Disk {
  return nodeDisk(withBootFiles(state).hostVolumes);
}

function launchOf(state: RuntimeState, now: Millis): KubeletLaunch {
  const { node } = state.settings;
  const disk = diskIn(state);
  const expired = hasKubeadmFiles(state) ? certificateExpiryFailure(state, now) : undefined;
  if (expired !== undefined) return { failure: expired };
  const site = hasKubeadmFiles(state) ? siteOf(state, disk) : undefined;
  // Without kubeadm's files and without edits, the page need not fetch the code that reads them.
  const hasSwap = Object.keys(systemOf(state).swaps).length > 0;
  const isDefaultSetup = !hasSwap && site === undefined && isUnedited(state, disk);
  const fromFiles = isDefaultSetup
    ? {}
    : pki.kubeletLaunch(disk, state.kubelet?.units ?? KUBELET_UNITS, { site, hasSwap, ip: node.ip });
  const launch: KubeletLaunch = { ...runtimeFailure(state), ...fromFiles };
  return cgroupVersionOf(state) === 2 || launch.allowsCgroupV1 === true
    ? launch
    : { failure: commandFailed(CGROUP_V1_ERROR), ...launch };
}

/** The kubelet's connections are steps of their own, so this code need not import the network's. */
function siteOf(state: RuntimeState, disk: Disk): ComponentSite {
  const { name, ip: client } = state.settings.node;
  const fetch: NonNullable<ComponentSite["inside"]>["fetch"] = (ip, exchange, timeLimitMillis = 0) => {
    const message = { kind: "connect", ip, exchange, client, isFromHere: true };
    const reply = awaitReply(state, { kind: "send", to: `${name}/containerd`, message, timeLimitMillis }).message;
    return (reply as { readonly answer?: Answer }).answer ?? { kind: "dropped" };
  };
  const apiServerIp = state.settings.network?.apiServer ?? client;
  return { disk, hostname: name, apiServerIp, inside: { ip: client, fetch } };
}

function runtimeFailure({ containerd }: RuntimeState): KubeletLaunch {
  return containerd?.isStopped === true
    ? { failure: commandFailed(`failed to run Kubelet: ${RUNTIME_UNREACHABLE}`) }
    : {};
}

function isUnedited({ kubelet }: RuntimeState, disk: Disk): boolean {
  if (kubelet?.units !== undefined) return false;
  const texts = Object.entries({ ...KUBELET_ENVIRONMENT, [KUBELET_CONFIG]: KUBELET_CONFIG_TEXT });
  return (
    fileAt(disk, KUBELET_PROGRAM)?.mode === 0o755 && texts.every(([path, text]) => fileAt(disk, path)?.text === text)
  );
}

function certificateExpiryFailure(state: RuntimeState, now: Millis): KubeletFailure | undefined {
  const end = pki.kubeletExpiry(state) + state.epochMillis;
  if (end === 0 || end > state.epochMillis + now) return undefined;
  const date = rfc3339(end).replace("T", " ").replace("Z", " +0000 UTC");
  const expired = `part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: ${date}`;
  return { lines: [`bootstrap.go:266] "Unhandled Error" err="${expired}"`, ...commandFailed(NO_BOOTSTRAP).lines] };
}

/** Returns a function that gives the kubelet's error at a given time. */
export function failureReader(state: RuntimeState, now: Millis): (at: Millis) => KubeletFailure {
  const { failures = [] } = state.kubelet ?? {};
  const unexplained = state.settings.node.cgroupVersion === 1 ? commandFailed(CGROUP_V1_ERROR) : { lines: [] };
  const latest = launchOf(state, now).failure ?? failures.at(-1) ?? unexplained;
  return (at) => failures.find(({ until }) => until > at) ?? latest;
}

/** `systemctl start kubelet`. `ignored` names the changed settings that have no effect. */
export function startKubelet(
  state: RuntimeState,
  { now, self }: Pick<Moment, "now" | "self">,
): Outcome<RuntimeState> & Required<Pick<KubeletLaunch, "ignored">> {
  const { failure, command, settings = {}, staticPodPath = MANIFESTS, ignored = [] } = launchOf(state, now);
  const { command: _, staticPodPath: __, server: ___, ...rest } = state.kubelet ?? {};
  const kubelet = {
    ...rest,
    ...(command === undefined ? {} : { command }),
    ...(settings.server && { server: settings.server }),
    ...(staticPodPath === MANIFESTS ? {} : { staticPodPath }),
  };
  const effects: readonly Effect[] =
    failure === undefined
      ? [
          {
            kind: "service",
            name: "kubelet",
            to: "running",
            settings: { fromFile: settings, version: systemOf(state).packages["kubelet"] },
          },
          { kind: "send", to: self, message: { kind: "kubelet-started" }, delayMillis: LISTING_MILLIS },
        ]
      : [{ kind: "service", name: "kubelet", to: "failed" }];
  const gaps = [
    ...(failure?.lines ?? []).flatMap((line) => gapIn(line.replace(/"$/, ""), "kubelet") ?? []),
    ...ignored.map((setting) => ({ command: "kubelet", what: `the kubelet setting "${setting}" has no effect` })),
  ];
  return { state: { ...state, kubelet }, effects: [...effects, ...gaps.map(gapNote)], ignored };
}

/** Starts the processes of a node that has booted. */
export function bootServices(
  state: RuntimeState,
  names: readonly string[],
  moment: Pick<Moment, "now" | "self">,
): Outcome<RuntimeState> {
  const loaded = withUnitsReloaded(state);
  const kubelet = loaded.kubelet?.isDisabled === true ? { state: loaded, effects: [] } : startKubelet(loaded, moment);
  const enabled = names.filter((name) => name !== "etcd" || state.etcd?.isDisabled !== true);
  const effects = enabled.flatMap((name): readonly Effect[] =>
    name === "kubelet" ? kubelet.effects : [{ kind: "service", name, to: "running" }],
  );
  return { state: kubelet.state, effects };
}

/** systemd's next attempt. It makes none for a kubelet that runs, or that was stopped on purpose. */
export function retryKubelet(state: RuntimeState, moment: Moment): Outcome<RuntimeState> {
  const { neighbours = [] } = awaitReply(state, { kind: "survey" }).message as {
    readonly neighbours?: readonly Neighbour[];
  };
  const isFailing = neighbours.find(({ name }) => name === "kubelet")?.history.at(-1)?.reason === "ProcessFailed";
  return isFailing && launchOf(state, moment.now).failure === undefined
    ? startKubelet(state, moment)
    : { state, effects: [] };
}

/**
 * After a command has changed the node's files, keeps the previous failure for the journal, and retries once its cause
 * is gone.
 */
export function recheckKubeletAfterEdit(
  before: RuntimeState,
  state: RuntimeState,
  { now, self }: Moment,
): Outcome<RuntimeState> {
  const previous = launchOf(before, now).failure;
  const current = previous && launchOf(state, now).failure;
  if (previous === undefined || previous.lines.join("") === current?.lines.join("")) return { state, effects: [] };
  const failures = [...(state.kubelet?.failures ?? []), { ...previous, until: now }].slice(-FAILURES_MAX);
  const retry: Effect = { kind: "send", to: self, message: { kind: "kubelet-restart" }, delayMillis: RESTART_MILLIS };
  return {
    state: { ...state, kubelet: { ...state.kubelet, failures } },
    effects: current === undefined ? [retry] : [],
  };
}

export function needsReload(state: RuntimeState): boolean {
  return JSON.stringify(unitFilesOn(diskIn(state))) !== JSON.stringify(state.kubelet?.units ?? KUBELET_UNITS);
}

/** `systemctl daemon-reload`, or a boot. */
export function withUnitsReloaded(state: RuntimeState): RuntimeState {
  return needsReload(state) ? { ...state, kubelet: { ...state.kubelet, units: unitFilesOn(diskIn(state)) } } : state;
}
