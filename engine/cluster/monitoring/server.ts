// The Prometheus server. It takes no step to scrape: as the world's witness, it records what has changed. Its Pod forwards requests here.
import { type History, SCRAPE_MILLIS } from "../../addons/prometheus/history.ts";
import { groupsOf, type LoadedRules, NO_RULES, reload } from "../../addons/prometheus/loaded-rules.ts";
import { MONITORING_NAMESPACE, RULES_CONFIG_MAP } from "../../addons/prometheus/manifests.ts";
import { answerHttp } from "../../addons/prometheus/promql/http.ts";
import { type QuietTraffic, withQuietTraffic } from "../../addons/prometheus/quiet-traffic.ts";
import { samplesIn } from "../../addons/prometheus/samples.ts";
import type { ConfigMap } from "../../api/generated/stored.ts";
import type { Moment, Outcome, Process, Sight } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { Answer, Exchange, ToHost } from "../../network/stack/exchange.ts";
import { HTTP_REASON_PHRASES } from "../../network/stack/http-messages.ts";
import { collectionsIn, record } from "./record.ts";

export interface PrometheusState {
  readonly history: History;
  readonly rules: LoadedRules;
}

type Server = Required<Pick<Process<PrometheusState, ToHost | QuietTraffic>, "start" | "step" | "witness">>;

export const prometheusServer: Server = {
  start: () => ({
    state: { history: { frames: null }, rules: NO_RULES },
    effects: [{ kind: "witness", everyMillis: SCRAPE_MILLIS }],
  }),
  step,
  witness,
};

function witness(state: PrometheusState, sight: Sight): PrometheusState {
  const collections = collectionsIn(sight);
  const configMaps = get(collections ?? null, "configmaps")?.objects ?? null;
  const configMap = get(configMaps, `${MONITORING_NAMESPACE}/${RULES_CONFIG_MAP}`) as ConfigMap | undefined;
  const rules = collections === undefined ? state.rules : reload(state.rules, configMap?.data ?? {}, sight.from);
  const history = record(state.history, sight, rules.problem === undefined);
  return history === state.history && rules === state.rules ? state : { history, rules };
}

function step(state: PrometheusState, message: ToHost | QuietTraffic, moment: Moment): Outcome<PrometheusState> {
  if (message.kind === "quiet-traffic")
    return { state: { ...state, history: withQuietTraffic(state.history, message) }, effects: [] };
  if (message.kind !== "connect") return { state, effects: [] };
  const reply = { kind: "connected", id: message.id, answer: respond(state, message.exchange, moment) };
  return { state, effects: [{ kind: "send", to: moment.from, message: reply }] };
}

function respond({ history, rules }: PrometheusState, exchange: Exchange, moment: Moment): Answer {
  if (exchange.kind !== "http") return { kind: "accepted", latencyMillis: 0 };
  const { now, epochMillis } = moment;
  const groups = groupsOf(rules, epochMillis);
  const { status, contentType, body } = answerHttp(samplesIn(history, moment), groups, exchange, epochMillis + now);
  const head = [`HTTP/1.1 ${status} ${HTTP_REASON_PHRASES[status] ?? ""}`, `Content-Type: ${contentType}`];
  return { kind: "http", status, latencyMillis: 0, body, ...(exchange.showsHead === true ? { head } : {}) };
}
