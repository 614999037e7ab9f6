// Sends a controller's API requests, subject to its rate limit, and writes its Events one at a time.
import type { ApiRequest } from "../../../api/wire.ts";
import { sendNext } from "../../../api-client/event-recorder.ts";
import { reserve } from "../../../api-client/flow-control.ts";
import { asCaller } from "../../../api-client/requests.ts";
import { set } from "../../../foundations/kernel/sorted-map.ts";
import { API_SERVER, callerOf, collectionOf } from "./connection.ts";
import type { ControllerRequest, ResponseSlot, ControllerTurn } from "./controller-state.ts";

export function writeEvents<Memory>(turn: ControllerTurn<Memory>): void {
  const { recorder, request } = sendNext(turn.state.recorder, turn.now);
  turn.state.recorder = recorder;
  if (request !== undefined) sendRequest(turn, request, { key: undefined, position: 0 });
}

export function sendRequest<Memory>(
  turn: ControllerTurn<Memory>,
  request: ApiRequest,
  slot: ResponseSlot,
  account?: string,
): void {
  const { state, now, controller } = turn;
  const { flow, waitMillis } = reserve(state.flow, now);
  const id = state.nextId;
  const { settings } = state.birth;
  const caller = account === undefined ? state.birth.caller : callerOf(account);
  const message = { kind: "request", id, request: asCaller(request, caller), identity: caller.identity };
  const to = settings.server ?? API_SERVER;
  turn.effects.push({ kind: "send", to, message, ...(waitMillis > 0 ? { delayMillis: waitMillis } : {}) });
  const exchange: ControllerRequest = {
    ...slot,
    sentAt: now + waitMillis,
    ...(controller.waitsForOwnWrites === true && request.method !== "GET"
      ? { writes: collectionOf(request.path) }
      : {}),
  };
  state.flow = flow;
  state.nextId = id + 1;
  state.exchanges = set(state.exchanges, id, exchange);
}
