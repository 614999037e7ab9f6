// Prometheus' HTTP API. Source: web/api/v1/api.go in Prometheus 3. Not simulated: the `warnings` and `infos` of a
// result, and the endpoints and parameters that are not listed here. A rule's `query` is shown as it was written.
import { goJson, goQuote } from "../../../api/go/quote.ts";
import { parseTime, rfc3339 } from "../../../foundations/formats/time.ts";
import type { Alert } from "./alert-states.ts";
import { entriesOf, formatLabels, NAME, sortByLabels } from "./labels.ts";
import { formatExponential, formatValue, parseFloatText, parsePromDuration, roundHalfUp } from "./numbers.ts";
import { parseQuery } from "./parse.ts";
import { attempt, badData, executionError, isProblem, unsimulated } from "./problem.ts";
import { instantQuery, type QueryResult, rangeQuery } from "./query.ts";
import type { Rule, RuleGroup } from "./rule-file.ts";
import { type RuleRuns, runRulesUntil } from "./rules.ts";
import { type Labels, labelValue, type Matcher, type SampleSource } from "./series.ts";
import type { Template } from "./template.ts";

export interface PrometheusRequest {
  readonly method?: string | undefined;
  /** With its query string. */
  readonly path: string;
  /** A form. */
  readonly body?: string | undefined;
}

export interface PrometheusResponse {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
  /** What the request asked for that is not simulated. The body says so too. */
  readonly notSimulated?: string;
}

interface Call extends RuleRuns {
  readonly groups: readonly RuleGroup[];
  readonly now: number;
  readonly startedAt: number;
  readonly path: string;
  readonly form: readonly (readonly [name: string, value: string])[];
}

interface Endpoint {
  readonly path: RegExp;
  readonly methods: readonly string[];
  readonly answer: (call: Call) => unknown;
}

const ENDPOINTS: readonly Endpoint[] = [
  { path: /^\/api\/v1\/query$/, methods: ["GET", "POST"], answer: query },
  { path: /^\/api\/v1\/query_range$/, methods: ["GET", "POST"], answer: queryRange },
  { path: /^\/api\/v1\/series$/, methods: ["GET", "POST"], answer: series },
  { path: /^\/api\/v1\/labels$/, methods: ["GET", "POST"], answer: labelNames },
  { path: /^\/api\/v1\/label\/[^/]+\/values$/, methods: ["GET"], answer: labelValues },
  { path: /^\/api\/v1\/alerts$/, methods: ["GET"], answer: alerts },
  { path: /^\/api\/v1\/rules$/, methods: ["GET"], answer: rules },
];

const UNSIMULATED_PARAMETER = /^(?:limit|stats|lookback_delta|exclude_alerts|group_\w+|(?:rule_\w+|file)\[\])$/;
const UNSIMULATED_PATH =
  /^\/(?:$|(?:query|graph|alerts|rules|targets|status|config|flags|metrics|federate)$|-\/|api\/v1\/(?:targets|status|metadata|admin|alertmanagers|\w+_query|query_exemplars|scrape_pools|read|write|otlp|notifications))/;

export function answerHttp(
  source: SampleSource,
  groups: readonly RuleGroup[],
  request: PrometheusRequest,
  now: number,
): PrometheusResponse {
  const { method = "GET", body = "" } = request;
  const [path, ...search] = request.path.split("?");
  if (path === "/-/healthy") return plain(200, "Prometheus Server is Healthy.");
  if (path === "/-/ready") return plain(200, "Prometheus Server is Ready.");
  const endpoint = ENDPOINTS.find((candidate) => candidate.path.test(path));
  if (endpoint === undefined && !UNSIMULATED_PATH.test(path)) return plain(404, "404 page not found");
  if (endpoint?.methods.includes(method) === false) return plain(405, "Method Not Allowed");
  const data = attempt(() => {
    if (endpoint === undefined) throw unsimulated(`Prometheus' ${path}; use /api/v1/query`);
    const form = [...(method === "POST" ? parseForm(body) : []), ...parseForm(search.join("?"))];
    const gap = form.find(([name]) => UNSIMULATED_PARAMETER.test(name));
    if (gap !== undefined) throw unsimulated(`the parameter ${gap[0]}`);
    const startedAt = source.startedAt ?? 0;
    return endpoint.answer({ ...runRulesUntil(source, groups, now), groups, now, startedAt, path, form });
  });
  if (!isProblem(data)) return json(200, { status: "success", data });
  const { errorType, message } = data;
  const response = json(errorType === "bad_data" ? 400 : 422, { status: "error", errorType, error: message });
  const gap = /^not simulated: (.*)/s.exec(message)?.[1];
  return gap === undefined ? response : { ...response, status: 501, notSimulated: gap };
}

function plain(status: number, line: string): PrometheusResponse {
  return { status, contentType: "text/plain; charset=utf-8", body: `${line}\n` };
}

function json(status: number, value: unknown): PrometheusResponse {
  // The time of a series' point has three decimals or none.
  const body = goJson(value).replace(/(?<=(?:"value":|[[,])\[\d+\.)\d+(?=,"[\w.+-]+"\])/g, (part) =>
    part.padEnd(3, "0"),
  );
  return { status, contentType: "application/json", body };
}

/** Go drops a pair that it cannot decode. */
function parseForm(text: string): Call["form"] {
  return text.split("&").flatMap((pair) => {
    try {
      const [name = "", ...value] = pair.replaceAll("+", " ").split("=").map(decodeURIComponent);
      return [[name, value.join("=")] as const];
    } catch (caught) {
      if (caught instanceof URIError) return [];
      throw caught;
    }
  });
}

function parameter({ form }: Call, name: string): string {
  return form.find(([key]) => key === name)?.[1] ?? "";
}

function invalid(name: string, cause: string): Error {
  return badData(`invalid parameter "${name}": ${cause}`);
}

function timeOf(call: Call, name: string, fallback?: number): number {
  const text = parameter(call, name);
  if (text === "" && fallback !== undefined) return fallback;
  const seconds = parseFloatText(text);
  const millis = seconds === undefined ? parseTime(text) : roundHalfUp(seconds * 1000);
  if (millis !== undefined && Number.isSafeInteger(millis)) return millis;
  const lead = fallback === undefined ? "" : `invalid time value for '${name}': `;
  throw invalid(name, `${lead}cannot parse ${goQuote(text)} to a valid timestamp`);
}

function query(call: Call): unknown {
  const at = timeOf(call, "time", call.now);
  return resultJson(instantQuery(call.source, parameter(call, "query"), at), at);
}

function queryRange(call: Call): unknown {
  const from = timeOf(call, "start");
  const to = timeOf(call, "end");
  if (to < from) throw invalid("end", "end timestamp must not be before start time");
  const text = parameter(call, "step");
  const seconds = parseFloatText(text);
  const step = seconds === undefined ? parsePromDuration(text) : roundHalfUp(seconds * 1000);
  if (step === undefined || !Number.isFinite(step))
    throw invalid("step", `cannot parse ${goQuote(text)} to a valid duration`);
  const result = rangeQuery(call.source, parameter(call, "query"), from, to, step);
  if (result.kind === "error" && step <= 0) throw invalid("step", result.message);
  if (result.kind === "error" && result.message.startsWith("exceeded")) throw badData(result.message);
  return resultJson(result, to);
}

function resultJson(result: QueryResult, at: number): unknown {
  const point = (sample: { at: number; value: number }): unknown => [sample.at / 1000, formatValue(sample.value)];
  switch (result.kind) {
    case "error":
      throw result.errorType === "bad_data" ? invalid("query", result.message) : executionError(result.message);
    case "string":
      return { resultType: "string", result: [at / 1000, result.value] };
    case "scalar":
      return { resultType: "scalar", result: point({ at, value: result.value }) };
    case "vector":
      return {
        resultType: "vector",
        result: result.samples.map(({ labels, value }) => ({ metric: ordered(labels), value: point({ at, value }) })),
      };
    case "matrix":
      return {
        resultType: "matrix",
        result: result.series.map(({ labels, samples }) => ({ metric: ordered(labels), values: samples.map(point) })),
      };
  }
}

function ordered(labels: Labels): Labels {
  return Object.fromEntries(entriesOf(labels));
}

const EVERY_SERIES: readonly Matcher[] = [{ name: NAME, operator: "!=", value: "", accepts: (name) => name !== "" }];

/** The series that `match[]`, `start` and `end` select. */
function matchingSeries(call: Call): readonly Labels[] {
  const from = timeOf(call, "start", call.startedAt);
  const to = timeOf(call, "end", call.now);
  const selectors = call.form.filter(([name]) => name === "match[]").map(([, text]) => matchersOf(text));
  const found = (selectors.length === 0 ? [EVERY_SERIES] : selectors)
    .flatMap((matchers) => call.source.select(matchers, from, to))
    .filter(({ samples }) => samples.some(({ at }) => at >= from && at <= to));
  return [...new Map(sortByLabels(found).map(({ labels }) => [formatLabels(labels), ordered(labels)])).values()];
}

function matchersOf(text: string): readonly Matcher[] {
  const selector = attempt(() => parseQuery(text));
  if (isProblem(selector)) throw invalid("match[]", selector.message);
  if (selector.kind === "selector" && selector.range === 0 && selector.offset === 0) return selector.matchers;
  throw unsimulated("the error for a match[] that is not a series selector");
}

function series(call: Call): unknown {
  if (!call.form.some(([name]) => name === "match[]")) throw badData("no match[] parameter provided");
  return matchingSeries(call);
}

function labelNames(call: Call): unknown {
  return [...new Set(matchingSeries(call).flatMap((labels) => Object.keys(labels)))].toSorted();
}

function labelValues(call: Call): unknown {
  const name = call.path.split("/").at(-2) ?? "";
  const values = matchingSeries(call).map((labels) => labelValue(labels, name));
  return [...new Set(values)].filter((value) => value !== "").toSorted();
}

function activeAlerts(call: Call, group: RuleGroup, rule: Rule): readonly Alert[] {
  return rule.kind === "alerting" ? call.runOf(group, rule).alerts.filter(({ endedAt }) => endedAt === undefined) : [];
}

function alertJson({ labels, annotations, firedAt, activeAt, value }: Alert): unknown {
  return {
    labels: ordered(labels),
    annotations: ordered(annotations),
    state: firedAt === undefined ? "pending" : "firing",
    activeAt: rfc3339(activeAt),
    value: formatExponential(value),
  };
}

function alerts(call: Call): unknown {
  for (const group of call.groups)
    for (const rule of group.rules) {
      const gap = rule.kind === "alerting" ? call.runOf(group, rule).gap : undefined;
      if (gap !== undefined) throw gap;
    }
  const active = call.groups.flatMap((group) => group.rules.flatMap((rule) => activeAlerts(call, group, rule)));
  return { alerts: active.map(alertJson) };
}

function rules(call: Call): unknown {
  const type = parameter(call, "type").toLowerCase();
  if (!["", "alert", "record"].includes(type)) throw invalid("type", `not supported value ${goQuote(type)}`);
  if (parameter(call, "match[]") !== "") throw unsimulated("the parameter match[] for rules");
  const groups = call.groups.map((group) => ({
    name: group.name,
    file: group.file,
    rules: group.rules.filter(({ kind }) => kind.startsWith(type)).map((rule) => ruleJson(call, group, rule)),
    interval: group.interval / 1000,
    limit: 0,
    ...timingJson(lastEvaluation(call, group)),
  }));
  return { groups: groups.filter((group) => group.rules.length > 0) };
}

function lastEvaluation({ now, startedAt }: Call, { interval, loadedAt = 0 }: RuleGroup): number | undefined {
  const at = Math.floor(now / interval) * interval;
  return at < Math.max(startedAt, loadedAt) ? undefined : at;
}

/** An evaluation takes no simulated time. */
function timingJson(at: number | undefined): object {
  return { evaluationTime: 0, lastEvaluation: at === undefined ? "0001-01-01T00:00:00Z" : rfc3339(at) };
}

function ruleJson(call: Call, group: RuleGroup, rule: Rule): unknown {
  const at = lastEvaluation(call, group);
  const failure = call.runOf(group, rule).failures.find((candidate) => candidate.at >= (at ?? Infinity));
  const good = { health: at === undefined ? "unknown" : "ok" };
  const health = failure === undefined ? good : { health: "err", lastError: failure.message };
  const status = { ...health, ...timingJson(at), type: rule.kind };
  const head = { name: rule.name, query: rule.query.trim() };
  if (rule.kind === "recording")
    return { ...head, ...(rule.labels.size === 0 ? {} : { labels: textsOf(rule.labels) }), ...status };
  const active = activeAlerts(call, group, rule);
  const waiting = active.length === 0 ? "inactive" : "pending";
  return {
    state: active.some(({ firedAt }) => firedAt !== undefined) ? "firing" : waiting,
    ...head,
    duration: rule.for / 1000,
    keepFiringFor: rule.keepFiringFor / 1000,
    labels: textsOf(rule.labels),
    annotations: textsOf(rule.annotations),
    alerts: active.map(alertJson),
    ...status,
  };
}

function textsOf(templates: ReadonlyMap<string, Template>): Labels {
  return ordered(Object.fromEntries([...templates].map(([name, { text }]) => [name, text])));
}
