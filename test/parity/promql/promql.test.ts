// Compares queries, alerts and the HTTP API with a recording of the real Prometheus. See promql/record.ts.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { answerHttp } from "../../../engine/addons/prometheus/promql/http.ts";
import { formatLabels } from "../../../engine/addons/prometheus/promql/labels.ts";
import { instantQuery } from "../../../engine/addons/prometheus/promql/query.ts";
import { parseRules } from "../../../engine/addons/prometheus/promql/rule-file.ts";
import { evaluateAlerts, runRules } from "../../../engine/addons/prometheus/promql/rules.ts";
import { sourceOf } from "../../../engine/addons/prometheus/promql/series.ts";
import {
  ALERT_TIMES,
  type Answer,
  QUERIES,
  type Recorded,
  RECORDING_FILE,
  REQUESTS,
  requestsFor,
  RULE_MISTAKES,
  RULES_FILE,
} from "./cases.ts";
import { END, SERIES } from "./samples.ts";

const source = sourceOf(SERIES);
const recording = readFileSync(RECORDING_FILE, "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line) as Recorded);
const queries = recording.filter((line) => "query" in line);
const requests = recording.filter((line) => "request" in line);
const mistakes = recording.filter((line) => "mistake" in line);

/** Wording that has changed between the recorded version and Prometheus 3, which the simulation follows. */
const REWORDED: readonly (readonly [recorded: string, current: string])[] = [
  ["in offset, expected duration", "in offset, expected number, duration, step(), or range()"],
  [
    "missing unit character in duration",
    'unexpected "]" in subquery or range selector, expected number, duration, step(), or range()',
  ],
  ["bad duration syntax", "bad number or duration syntax"],
  ['not a valid duration string: "1.5m"', 'unknown unit "." in duration "1.5m"'],
  ['not a valid duration string: "5min"', 'unknown unit "min" in duration "5min"'],
  ["`^(?:(web)$`", "`(web`"],
  ["Invalid time value", "invalid time value"],
  ["rulefmt.RuleNode", "rulefmt.Rule"],
];

function reworded(text: string): string {
  return REWORDED.reduce((result, [recorded, current]) => result.replaceAll(recorded, current), text);
}

function ask(request: string): Answer {
  const [method, path = "", body] = request.split(" ");
  const answer = answerHttp(source, [], { method, path, body }, END + 600_000);
  return { status: answer.status, body: answer.body };
}

/** Values agree to ten digits. The order of an instant vector is defined only after sorting. */
function comparable({ status, body }: Answer, query: string): unknown {
  const rounded = body.replace(/,"(-?\d+\.\d+(?:e.\d+)?)"\]/g, (_, value) => {
    return `,"${Number(Number(value).toPrecision(10))}"]`;
  });
  const { data, error } = JSON.parse(rounded) as { data?: { resultType: string; result: unknown[] }; error?: string };
  const result = data?.result.map((item) => JSON.stringify(item));
  const isOrdered = data?.resultType !== "vector" || query.startsWith("sort");
  // Only Prometheus 3 names the parameter in the error of a range query. requests.txt checks it for an instant query.
  const message = reworded(error ?? "").replace('invalid parameter "query": ', "");
  return { status, message, type: data?.resultType, result: isOrdered ? result : result?.toSorted() };
}

test("the recording has every case", () => {
  expect(queries.map(({ query }) => query)).toEqual(QUERIES);
  expect(requests.map(({ request }) => request)).toEqual(REQUESTS);
  expect(mistakes.map(({ mistake }) => mistake)).toEqual(RULE_MISTAKES);
});

test.each(queries)("$query", ({ query, answers }) => {
  const ours = requestsFor(query).map((request) => comparable(ask(request), query));
  expect(ours).toEqual(answers.map((answer) => comparable(answer, query)));
});

test.each(requests)("$request", ({ request, answer }) => {
  expect(ask(request)).toEqual({ ...answer, body: reworded(answer.body) });
});

test.each(mistakes)("$mistake", ({ mistake, output }) => {
  const parsed = parseRules(mistake);
  expect(reworded(output)).toContain(parsed.kind === "error" ? parsed.cause : "an error");
});

test("alerts are pending and firing at the same times, with the same labels and annotations", () => {
  const parsed = parseRules(readFileSync(RULES_FILE, "utf8"));
  if (parsed.kind === "error") throw new Error(parsed.message);
  const withAlerts = runRules(source, parsed.groups, 0, END).source;
  const ours: Record<string, number[]> = {};
  for (const seconds of ALERT_TIMES) {
    const series = instantQuery(withAlerts, "ALERTS", seconds * 1000);
    const { alerts, failures } = evaluateAlerts(source, parsed.groups, 0, seconds * 1000);
    expect(failures).toEqual([]);
    const firing = alerts.filter(({ firedAt, endedAt }) => firedAt !== undefined && endedAt === undefined);
    const lines = [
      ...(series.kind === "vector" ? series.samples : []).map(({ labels }) => formatLabels(labels)),
      ...firing.map(({ labels, annotations }) => `${formatLabels(labels)} ${formatLabels(annotations)}`),
    ];
    for (const line of lines) (ours[line] ??= []).push(seconds);
  }
  const recorded = recording.filter((line) => "alert" in line);
  expect(ours).toEqual(Object.fromEntries(recorded.map(({ alert, times }) => [alert, times])));
});
