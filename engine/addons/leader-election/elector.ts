// Follows client-go tools/leaderelection/leaderelection.go and cmd/kube-controller-manager/app/controllermanager.go; not modeled: giving the lease back at
// the end, coordinated election (KEP 4355). A manager that loses its lease exits; here its controllers forget everything and wait.
import type { Lease } from "../../api/generated/types.ts";
import type { ApiRequest, ApiResponse, FromServer } from "../../api/wire.ts";
import {
  type EventRecorder,
  openRecorder,
  handleEventResponse as updateRecorder,
  record,
  sendNext,
} from "../../api-client/event-recorder.ts";
import { asCaller, type Caller, createRequest, getRequest, updateRequest } from "../../api-client/requests.ts";
import { drawBelow, drawUuid, type Prng } from "../../foundations/kernel/prng.ts";
import {
  type Address,
  type Birth,
  type Effect,
  hostOf,
  type Millis,
  type Moment,
  type Process,
} from "../../foundations/kernel/process.ts";
import { API_SERVER } from "../../control-plane/controllers/library/connection.ts";
import { printDate } from "../../control-plane/controllers/library/dates.ts";
import { leases } from "../../control-plane/controllers/library/watched.ts";
import {
  isHeldByOther,
  newLease,
  observeLease,
  type ObservedLease,
  RENEW_DEADLINE_MILLIS,
  renewLease,
  RETRY_MILLIS,
} from "./record.ts";

export interface ElectorSettings {
  readonly server?: Address;
  /** The name of the lease, which is the component's. */
  readonly lease: string;
  /** The processes that work only while this candidate leads. */
  readonly followers: readonly Address[];
}

export interface ElectorState {
  readonly settings: ElectorSettings;
  readonly epochMillis: number;
  readonly identity: string;
  readonly prng: Prng;
  readonly isLeading: boolean;
  /** When this candidate last renewed the lease. */
  readonly renewedAt: Millis;
  readonly observed: ObservedLease | undefined;
  /** The pending request for the lease. */
  readonly asked: { readonly id: number; readonly what: "get" | "write" } | undefined;
  readonly nextId: number;
  readonly recorder: EventRecorder;
}

/** Accumulates the new state and the effects of one step. */
interface ElectorStep {
  state: ElectorState;
  readonly effects: Effect[];
  readonly moment: Moment;
}

/**
 * One candidate in a leader election. As in a real cluster, its identity is the host name and a UUID: `vm_1ae28303-…`.
 */
export const leaderElection: Process<ElectorState, unknown> = {
  name: "leader-election",
  start: (birth: Birth) => {
    const settings = birth.settings as ElectorSettings;
    const uuid = drawUuid(birth.prng);
    const state: ElectorState = {
      settings,
      epochMillis: birth.epochMillis,
      identity: `${hostOf(birth.self)}_${uuid.value}`,
      prng: uuid.prng,
      isLeading: false,
      renewedAt: birth.now,
      observed: undefined,
      asked: undefined,
      nextId: 1,
      recorder: openRecorder(settings.lease),
    };
    return {
      state,
      effects: [{ kind: "wake", key: "try", at: birth.now }, ...notifyFollowers(settings, "not-leading")],
    };
  },
  step: (state, message, moment) => {
    const step: ElectorStep = { state, effects: [], moment };
    handleMessage(step, message);
    return { state: step.state, effects: step.effects };
  },
};

type Message =
  | FromServer
  | { readonly kind: "wake" }
  | { readonly kind: "who-leads" }
  | { readonly kind: "refused"; readonly message: { readonly id?: number } };

const NO_RESPONSE: ApiResponse = { code: 0, body: undefined };

function handleMessage(step: ElectorStep, message: unknown): void {
  const received = message as Message;
  switch (received.kind) {
    case "wake":
      return tryAcquireOrRenew(step);
    case "who-leads":
      return void step.effects.push({
        kind: "send",
        to: step.moment.from,
        message: { kind: leadershipStatus(step.state) },
      });
    case "response":
      return handleResponse(step, received.id, received.response);
    case "refused":
      return handleResponse(step, received.message.id ?? 0, NO_RESPONSE);
    default:
  }
}

function leadershipStatus({ isLeading }: ElectorState): string {
  return isLeading ? "leading" : "not-leading";
}

function notifyFollowers({ followers }: ElectorSettings, kind: string): readonly Effect[] {
  return followers.map((to) => ({ kind: "send", to, message: { kind } }));
}

const TARGET = { resource: leases.resource, namespace: "kube-system" } as const;

/** The leader renews its cached lease directly. Other candidates read the lease first. */
function tryAcquireOrRenew(step: ElectorStep): void {
  const { state, moment } = step;
  if (state.isLeading && state.renewedAt + RENEW_DEADLINE_MILLIS <= moment.now) stepDown(step);
  scheduleNextAttempt(step);
  const { observed, isLeading, settings, identity } = step.state;
  if (isLeading && observed !== undefined)
    return sendRequest(
      step,
      "write",
      updateRequest({ ...TARGET, name: settings.lease }, renewLease(observed.lease, identity, dateOf(step))),
    );
  sendRequest(step, "get", getRequest({ ...TARGET, name: settings.lease }));
}

/** The leader renews every 2 s. Other candidates add a random delay of up to this multiple of that period. */
const JITTER = 1.2;

function scheduleNextAttempt(step: ElectorStep): void {
  const { state, moment } = step;
  const draw = drawBelow(state.prng, RETRY_MILLIS * JITTER);
  step.state = { ...state, prng: draw.prng };
  step.effects.push({ kind: "wake", key: "try", at: moment.now + RETRY_MILLIS + (state.isLeading ? 0 : draw.value) });
}

function dateOf({ state, moment }: ElectorStep): number {
  return state.epochMillis + moment.now;
}

function sendRequest(step: ElectorStep, what: "get" | "write" | "event", request: ApiRequest): void {
  const { state } = step;
  const id = state.nextId;
  const caller = callerOf(state.settings.lease);
  const message = { kind: "request", id, request: asCaller(request, caller), identity: caller.identity };
  step.effects.push({ kind: "send", to: state.settings.server ?? API_SERVER, message });
  step.state = { ...state, nextId: id + 1, asked: what === "event" ? state.asked : { id, what } };
}

/** The component authenticates with its own certificate. */
function callerOf(lease: string): Caller {
  const user = `system:${lease}`;
  return {
    identity: { user, groups: ["system:authenticated"] },
    userAgent: `${lease}/v1.36.2 (linux/amd64) kubernetes/1c33ad4/leader-election`,
  };
}

function handleResponse(step: ElectorStep, id: number, response: ApiResponse): void {
  const { asked: pending } = step.state;
  if (pending?.id !== id) return handleEventResponse(step, response);
  step.state = { ...step.state, asked: undefined };
  if (pending.what === "write") return handleWriteResponse(step, response);
  const { settings, identity, observed } = step.state;
  if (response.code === 404)
    return sendRequest(step, "write", createRequest(TARGET, newLease(settings.lease, identity, dateOf(step))));
  if (response.code !== 200) return;
  const latest = observeLease(observed, response.body as Lease, step.moment.now);
  step.state = { ...step.state, observed: latest };
  if (isHeldByOther(latest, identity, step.moment.now)) return;
  sendRequest(
    step,
    "write",
    updateRequest({ ...TARGET, name: settings.lease }, renewLease(latest.lease, identity, dateOf(step))),
  );
}

/** A successful write makes this candidate the leader. A conflict means that another one wrote first. */
function handleWriteResponse(step: ElectorStep, response: ApiResponse): void {
  if (response.code !== 200 && response.code !== 201) {
    if (response.code === 409) step.state = { ...step.state, observed: undefined };
    if (step.state.isLeading && response.code === 409)
      sendRequest(step, "get", getRequest({ ...TARGET, name: step.state.settings.lease }));
    return;
  }
  const { now } = step.moment;
  const { isLeading, settings } = step.state;
  step.state = { ...step.state, observed: { lease: response.body as Lease, at: now }, renewedAt: now, isLeading: true };
  if (isLeading) return;
  step.effects.push(...notifyFollowers(settings, "leading"));
  recordTransition(step, "became leader");
}

function stepDown(step: ElectorStep): void {
  step.state = { ...step.state, isLeading: false, observed: undefined };
  step.effects.push(...notifyFollowers(step.state.settings, "not-leading"));
  recordTransition(step, "stopped leading");
}

function recordTransition(step: ElectorStep, what: string): void {
  const { state, moment } = step;
  const { identity, settings, epochMillis } = state;
  step.effects.push({ kind: "note", note: { reason: "LeaderElection", facts: { identity, what } } });
  const object = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: settings.lease, namespace: "kube-system" },
  };
  const at = { now: moment.now, epochMillis, date: printDate(epochMillis + moment.now) };
  const note = { object, type: "Normal", reason: "LeaderElection", message: `${identity} ${what}` } as const;
  step.state = { ...state, recorder: record(state.recorder, note, at) };
  sendNextEvent(step);
}

function sendNextEvent(step: ElectorStep): void {
  const { recorder, request } = sendNext(step.state.recorder, step.moment.now);
  step.state = { ...step.state, recorder };
  if (request !== undefined) sendRequest(step, "event", request);
}

function handleEventResponse(step: ElectorStep, response: ApiResponse): void {
  const { recorder, request } = updateRecorder(step.state.recorder, response);
  step.state = { ...step.state, recorder };
  if (request === undefined) sendNextEvent(step);
  else sendRequest(step, "event", request);
}
