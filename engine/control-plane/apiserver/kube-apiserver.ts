// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/server/config.go (the chain of handlers) and endpoints/installer.go; not modeled: priority and fairness.
import type { EncryptionReloaded, HealthPorts } from "../../api/server-files.ts";
import type { FromServer, ToServer } from "../../api/wire.ts";
import type { FromEtcd } from "../etcd/messages.ts";
import type {
  Birth,
  Disturbed,
  Moment,
  Outcome,
  Process,
  Refused,
  Surveyed,
  Wake,
} from "../../foundations/kernel/process.ts";
import { hostOf } from "../../foundations/kernel/process.ts";
import type { FromHost } from "../../network/stack/exchange.ts";
import { auditResponses } from "./audit/audit.ts";
import { announceLeases } from "./components/serve.ts";
import { decryptMessage, encryptWrites, reloadEncryption } from "./encryption/encryption.ts";
import { breakConnections } from "./watching/closing.ts";
import { failOverToNextMember, reconnect, RETRY_WAKE } from "./storage/etcd-connection.ts";
import { handleEtcd, handleEtcdRefusal } from "./storage/from-etcd.ts";
import { handleRequest } from "./handle-request.ts";
import type { ServerSettings, ServerState, ServerTurn } from "./state.ts";
import { handleWebhookResponse, handleWebhookUnreachable } from "./webhooks/responses.ts";
import { handleProxyResponse, handleProxyRefused } from "./proxying/calls.ts";
import { hangUp, passStream, passToClient, handleRelayRefused } from "./proxying/proxy.ts";
import { handleWake } from "./wakes.ts";

/**
 * The API server, which is etcd's only client. It reads from a cache that an etcd watch feeds. It writes with
 * transactions that compare the revision that it read, and retries on the newer object after a conflict.
 * It guarantees that:
 * - an acknowledged write is visible in every later read and list;
 * - watchers receive every change once, in revision order;
 * - a change's note is in the trace before any client learns of the change.
 */
export const kubeApiServer: Process<ServerState, ServerMessage> = {
  name: "kube-apiserver",
  start: (birth) => startServer(birth),
  step: (state, message, moment) => {
    const turn: ServerTurn = { state, effects: [], moment };
    handle(turn, message);
    if (state.settings.files?.encryption !== undefined) encryptWrites(turn);
    if (state.settings.files?.audit !== undefined) auditResponses(turn, state);
    return { state: turn.state, effects: turn.effects };
  },
  closing: breakConnections,
};

/** The node reports when the server's reloaded client certificate for kubelets expires. */
interface CertificateReloaded {
  readonly kind: "certified";
  readonly until: number;
}

export type ServerMessage =
  | CertificateReloaded
  | HealthPorts
  | EncryptionReloaded
  | Surveyed
  | ToServer
  | FromEtcd
  | FromServer
  | Connected
  | Wake
  | Refused
  | Disturbed;

/** The response from a webhook or a proxied Pod. */
type Connected = Extract<FromHost, { readonly kind: "connected" }>;

function startServer(birth: Birth): Outcome<ServerState> {
  const settings = (birth.settings ?? {}) as ServerSettings;
  const etcd = settings.etcd ?? `${hostOf(birth.self)}/etcd`;
  const state: ServerState = {
    settings,
    etcd,
    prng: birth.prng,
    phase: "starting",
    held: [],
    refusals: [],
    isCareful: (settings.etcdServers?.length ?? 1) > 1,
    revision: 0,
    collections: null,
    pending: null,
    exchanges: 0,
    streams: null,
    relays: null,
    groups: null,
    hookCalls: null,
    proxyCalls: null,
  };
  const { now, self, epochMillis } = birth;
  const moment: Moment = { now, self, from: self, epochMillis, disturbances: 0 };
  const turn: ServerTurn = { state, effects: [], moment };
  reconnect(turn);
  turn.effects.push({ kind: "attend" });
  return { state: turn.state, effects: turn.effects };
}

function handle(turn: ServerTurn, message: ServerMessage): void {
  switch (message.kind) {
    case "request": {
      const { id, request, identity } = message;
      const credentials = identity === undefined ? {} : { identity };
      return handleRequest(turn, { client: turn.moment.from, id, request, ...credentials, attempt: 0 });
    }
    case "certified":
      turn.state = { ...turn.state, shownUntil: message.until };
      return;
    case "health-ports":
      turn.state = { ...turn.state, healthPorts: message.listens };
      return;
    case "surveyed":
      return handleSurvey(turn, message);
    case "hang-up":
      return hangUp(turn, message.id);
    case "stream":
      return passStream(turn, message);
    case "response":
    case "events":
    case "closed":
      return passToClient(turn, message);
    case "connected":
      if (!handleProxyResponse(turn, message.id, message.answer))
        handleWebhookResponse(turn, message.id, message.answer);
      return;
    case "wake":
      return message.key === RETRY_WAKE ? failOverToNextMember(turn) : handleWake(turn, message.key);
    case "refused":
      return handleRefused(turn, message);
    case "disturbed":
      turn.state = { ...turn.state, isCareful: true };
      return;
    default:
      return handleStorage(turn, message);
  }
}

function handleSurvey(turn: ServerTurn, { neighbours }: Surveyed): void {
  const { surveying = [], ...state } = turn.state;
  const processes = neighbours.map(({ name, isRunning, history }) => ({ name, isRunning, history }));
  turn.state = state;
  if (state.announcedLeases !== undefined) announceLeases(turn, processes);
  for (const exchange of surveying) handleRequest(turn, { ...exchange, processes });
}

function handleStorage(turn: ServerTurn, message: FromEtcd | EncryptionReloaded): void {
  if (message.kind === "encryption-reloaded") return reloadEncryption(turn, message);
  const { encrypted, settings } = turn.state;
  const mayBeEncrypted =
    (encrypted ?? settings.files?.encryption) !== undefined ||
    (message.kind === "ranged" && message.entries.some(({ value }) => typeof value === "string"));
  handleEtcd(turn, mayBeEncrypted ? decryptMessage(turn, message) : message);
}

function handleRefused(turn: ServerTurn, message: Refused): void {
  const { id = 0, kind } = message.message as { readonly id?: number; readonly kind?: string };
  if (kind === "connect") return handleProxyRefused(turn, id) ? undefined : handleWebhookUnreachable(turn, id);
  const { etcd, settings } = turn.state;
  const isEtcd = message.to === etcd || settings.etcdServers?.includes(message.to) === true;
  return isEtcd ? handleEtcdRefusal(turn, message) : handleRelayRefused(turn, message);
}
