// After kubernetes v1.36 pkg/kubelet/kubelet_node_status.go, nodestatus/setters.go, component-helpers/apimachinery/lease; not modelled: volumes in use.
import type { Named } from "../../../api/object.ts";
import { asUuid } from "../../../foundations/formats/uuid.ts";
import type { Lease, Node, NodeStatus } from "../../../api/generated/stored.ts";
import type { Informed } from "../../../api-client/informer.ts";
import { sha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { rfc3339Micro } from "../../../foundations/formats/time.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { createRequest, getRequest, patchRequest, updateRequest } from "../../../api-client/requests.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import {
  LEASE_RENEW_MILLIS,
  LEASE_RENEW_QUIET_MILLIS,
  LEASE_SECONDS,
  NODE_STATUS_MILLIS,
  NODE_STATUS_UPDATE_MILLIS,
} from "../constants.ts";
import { nodeConditions } from "./conditions.ts";
import { nodeFeatures } from "./features.ts";
import { hasOutdatedResources, nodeResources, withdrawnResources } from "./resources.ts";
import { log } from "../journal.ts";
import { send } from "../send.ts";
import type { KubeletState, ApiRequestPurpose, KubeletTurn } from "../state.ts";

const NODES = { group: "", version: "v1", plural: "nodes" } as const;
const LEASES = { group: "coordination.k8s.io", version: "v1", plural: "leases" } as const;
const CONDITION_FIELDS = ["type", "status", "lastHeartbeatTime", "lastTransitionTime", "reason", "message"];
const LEASE_NAMESPACE = "kube-node-lease";

/** The node as the kubelet registers it. */
export function nodeObject(state: KubeletState, now: Millis): Named<Node> {
  const { node } = state.settings;
  const { name } = node;
  const labels = {
    "beta.kubernetes.io/arch": "amd64",
    "beta.kubernetes.io/os": "linux",
    "kubernetes.io/arch": "amd64",
    "kubernetes.io/hostname": name,
    "kubernetes.io/os": "linux",
    ...node.labels,
  };
  const annotations = { "volumes.kubernetes.io/controller-managed-attach-detach": "true" };
  const podCidrs = state.settings.lacksPodCidr === true ? {} : { podCIDR: node.podCidr, podCIDRs: [node.podCidr] };
  const taints = (node.taints ?? []).map((taint) => ({ ...taint }));
  return {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name, labels, annotations },
    spec: { ...podCidrs, ...(taints.length === 0 ? {} : { taints }) },
    status: nodeStatus(state, now, undefined),
  } as Named<Node>;
}

/** Source of texts and fields: test/parity/data/kubelet/42-pod-running-own-node-objects. */
export function nodeStatus(state: KubeletState, now: Millis, previous: NodeStatus | undefined): NodeStatus {
  const { node } = state.settings;
  return {
    addresses: [
      { type: "InternalIP", address: node.ip },
      { type: "Hostname", address: node.name },
    ],
    ...nodeResources(state.settings, previous),
    conditions: nodeConditions(state, now, previous?.conditions ?? []),
    daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
    ...nodeFeatures(state),
    nodeInfo: {
      ...nodeInfo(node.name, kubeletVersionOf(state)),
      ...(state.health.runtimeDownAt === undefined ? {} : { containerRuntimeVersion: "containerd://Unknown" }),
    },
  } as unknown as NodeStatus;
}

/**
 * Returns the node's software versions, and IDs derived from its name. Source of formats and versions:
 * test/parity/data/kubectl/002-get-nodes, controllers/61.
 */
function nodeInfo(name: string, kubeletVersion: string): Readonly<Record<string, string>> {
  const digest = sha256(utf8(name));
  return {
    machineID: digest.slice(0, 32),
    systemUUID: asUuid(digest.slice(32)),
    bootID: asUuid(sha256(utf8(`${name} boot`))),
    kernelVersion: "6.1.0-40-amd64",
    osImage: "Debian GNU/Linux 12 (bookworm)",
    operatingSystem: "linux",
    architecture: "amd64",
    containerRuntimeVersion: "containerd://2.2.2",
    kubeletVersion,
    kubeProxyVersion: "",
  };
}

/** Registers the node, or takes over the one that is there. */
export function register(turn: KubeletTurn): void {
  send(turn, { kind: "node-create" }, createRequest({ resource: NODES }, nodeObject(turn.state, turn.now)));
}

export function handleNodeResponse(turn: KubeletTurn, purpose: ApiRequestPurpose, response: ApiResponse): void {
  const { name } = turn.state.settings.node;
  if (purpose.kind === "node-create" && response.code === 409) {
    send(turn, { kind: "node-get" }, getRequest({ resource: NODES, name }));
    return;
  }
  if (response.code >= 400) {
    // The kubelet registers only once, so a deleted Node does not return until it restarts. Source:
    // kubelet_node_status.go registerWithAPIServer.
    const isMissing = response.code === 404 && !turn.state.node.isRegistered;
    if (isMissing) register(turn);
    else turn.effects.push({ kind: "wake", key: "node", at: turn.now + NODE_STATUS_UPDATE_MILLIS });
    return;
  }
  const object = response.body as Node;
  const wasRegistered = turn.state.node.isRegistered;
  turn.state = { ...turn.state, node: { ...turn.state.node, object, isRegistered: true } };
  if (purpose.kind === "node-create" || purpose.kind === "node-get") reportNode(turn);
  if (wasRegistered) return;
  log(turn, "Registered");
  renewLease(turn);
}

/** Handles changes from the Node informer, such as labels and taints set by other clients. */
export function receiveNode(turn: KubeletTurn, informed: Informed<Node>): void {
  turn.state = { ...turn.state, nodes: informed.informer };
  turn.effects.push(...informed.effects);
  const object = informed.changes.at(-1)?.after;
  if (object === undefined) return;
  turn.state = { ...turn.state, node: { ...turn.state.node, object } };
  // The status loop compares the node with its own view, so a kubelet that was cut off corrects `Unknown` in its next round.
  const isUnknown = object.status?.conditions?.some(({ status }) => status === "Unknown") === true;
  if (isUnknown || hasOutdatedResources(turn.state.settings, object.status)) scheduleNodeStatus(turn);
}

/** Writes the node's status: at the beginning, when something has changed, and every five minutes. */
export function reportNode(turn: KubeletTurn): void {
  const { state, now } = turn;
  const { object } = state.node;
  const status = nodeStatus(state, now, object?.status);
  const [before, ready] = [object?.status, status].map((it) => it?.conditions?.find(({ type }) => type === "Ready"));
  if (before?.status === "True" && ready?.status === "False")
    log(turn, "NotReady", JSON.stringify(ready, CONDITION_FIELDS));
  const { name } = state.settings.node;
  const removals = Object.fromEntries(withdrawnResources(object?.status).map((resource) => [resource, null]));
  const body = { status: { ...status, allocatable: { ...status.allocatable, ...removals } } };
  send(
    turn,
    { kind: "node-status" },
    patchRequest({ resource: NODES, name, subresource: "status" }, { dialect: "strategic", body }),
  );
  if (state.settings.heartbeats === "once") return;
  turn.effects.push({ kind: "wake", key: "node", at: now + NODE_STATUS_MILLIS });
}

/** Schedules a status update for the status loop's next round. Source: kubelet_node_status.go syncNodeStatus. */
export function scheduleNodeStatus(turn: KubeletTurn): void {
  const { startedAt } = turn.state;
  const rounds = Math.floor((turn.now - startedAt) / NODE_STATUS_UPDATE_MILLIS) + 1;
  turn.effects.push({ kind: "wake", key: "node", at: startedAt + rounds * NODE_STATUS_UPDATE_MILLIS });
}

/** The lease that renewals write: held by the node, owned by the Node object. */
function leaseObject(state: KubeletState, renewAt: Millis): Named<Lease> {
  const { name } = state.settings.node;
  const uid = state.node.object?.metadata.uid;
  const owner = uid === undefined ? {} : { ownerReferences: [{ apiVersion: "v1", kind: "Node", name, uid }] };
  const previous = state.node.lease;
  return {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: previous?.metadata ?? { name, namespace: LEASE_NAMESPACE, ...owner },
    spec: {
      holderIdentity: name,
      leaseDurationSeconds: LEASE_SECONDS,
      renewTime: rfc3339Micro(state.epochMillis + renewAt),
    },
  };
}

/**
 * Renews the node's lease. With heartbeats "when-noticed" three of four renewals are skipped: the controller's verdict on a living node stays
 * the same, but a node that dies is found out 10 to 50 s later instead of 40 to 50 s. Worlds about dying nodes need heartbeats "every".
 * With "once" the first renewal is the last: for worlds without a node-lifecycle controller.
 */
export function renewLease(turn: KubeletTurn): void {
  const { state, now } = turn;
  const { name } = state.settings.node;
  const target = { resource: LEASES, namespace: LEASE_NAMESPACE };
  const lease = leaseObject(state, now);
  if (state.node.lease === undefined) send(turn, { kind: "lease-create" }, createRequest(target, lease));
  else send(turn, { kind: "lease" }, updateRequest({ ...target, name }, lease));
  if (state.settings.heartbeats === "once") return;
  const renewsEveryPeriod = state.settings.heartbeats === "every";
  turn.effects.push({
    kind: "wake",
    key: "lease",
    at: now + (renewsEveryPeriod ? LEASE_RENEW_MILLIS : LEASE_RENEW_QUIET_MILLIS),
  });
}

export function handleLeaseResponse(turn: KubeletTurn, purpose: ApiRequestPurpose, response: ApiResponse): void {
  const { name } = turn.state.settings.node;
  const target = { resource: LEASES, namespace: LEASE_NAMESPACE, name };
  if (purpose.kind === "lease-create" && response.code === 409) {
    send(turn, { kind: "lease-get" }, getRequest(target));
    return;
  }
  if (response.code >= 400) {
    const { lease, ...rest } = turn.state.node;
    void lease;
    turn.state = { ...turn.state, node: { ...rest, lease: undefined } };
    turn.effects.push({ kind: "wake", key: "lease", at: turn.now + LEASE_RETRY_MILLIS });
    return;
  }
  turn.state = { ...turn.state, node: { ...turn.state.node, lease: response.body as Lease } };
  if (purpose.kind === "lease-get") renewLease(turn);
}

/** Source: component-helpers lease controller, backoff of a renewal that failed: up to 7 s. */
const LEASE_RETRY_MILLIS: Millis = 7000;

export function kubeletVersionOf({ settings }: KubeletTurn["state"]): string {
  return settings.version ?? settings.node.version ?? "v1.36.2";
}
