import { expect, test } from "vitest";
import { objectsNamed, valuesIn } from "./read-report.ts";
import { measurementOfGauge, nameOf, namedBy } from "./report.ts";

const KNOWN = [
  ..."Namespace/shop Namespace/monitoring Namespace/kube-system ConfigMap/prometheus-rules HighLatency".split(" "),
  ..."Deployment/api Service/api Deployment/ingress-controller Ingress/web Node/worker-1".split(" "),
].map(namedBy);

test.each([
  ["configmap/prometheus-rules 0%", "configmap/prometheus-rules"],
  ["-n monitoring cm prometheus-rules 0%", "configmap/prometheus-rules"],
  ["monitoring/prometheus-rules, 0%", "configmap/prometheus-rules"],
  ["0% failed, and the fault is in prometheus-rules.", "configmap/prometheus-rules"],
  ["the rule highlatency is wrong, and api is fine", "HighLatency"],
  ["Deployment.apps/api 30%", "deployment/api"],
  ["svc/shop/api 30%", "service/api"],
  ["the api Service 30%", "service/api"],
  ["api.shop 30%", "deployment/api,service/api"],
  ["the ingress controller in kube-system 100%", "deployment/ingress-controller"],
  ["namespace shop 100%", "namespace/shop"],
  ["worker-1 50%", "node/worker-1"],
  ["constructor __proto__ 5", ""],
])("the report `%s` names %s", (report, expected) => {
  expect(objectsNamed(report, KNOWN).map(nameOf).join()).toBe(expected);
});

test.each([
  ["api 30%", "percent 30"],
  ["api 12,5 percent", "percent 12.5"],
  ["api 3/10", "percent 30"],
  ["api 0 of 20 failed", "percent 0"],
  ["api 700ms", "time 700"],
  ["api .5 s", "time 500"],
  ["api 6m30s", "time 390000"],
  ["api 6 minutes 30 seconds", "time 390000"],
  ["api 6:30", "time 390000"],
  ["api 6 分钟", "time 360000"],
  ["api returns 503 for 100%.", "percent 100"],
  ["worker-1 0.3", "none 0.3"],
  ["pod/api-7d9f-5s worker-1", ""],
])("the report `%s` has the value %s", (report, expected) => {
  const values = valuesIn(report).map(({ unit, amount }) => `${unit} ${amount}`);
  expect(values.join()).toBe(expected);
});

test.each([
  ["writes", "21", ["25", "17", "3m"], ["0", "60"]],
  ["receipts", "200s", ["3m", "230", "3.5", "21"], ["10s", "10m", "50%"]],
] as const)("a report on %s may be approximate", (measure, expected, right, wrong) => {
  const readings = [{ at: 0, value: 200_000, kind: "slow", counts: { waiting: 21, lost: 0 } }] as const;
  const { measured, accepts } = measurementOfGauge({ measure, limit: 60_000, periodMillis: 10_000, readings });
  expect(measured).toBe(expected);
  expect([...right, ...wrong].filter((text) => valuesIn(text).some(accepts))).toEqual(right);
});

test("if no receipt is waiting, the measurement is the number of lost ones", () => {
  const readings = [{ at: 0, value: 0, kind: "bad", counts: { waiting: 0, lost: 18 } }] as const;
  const { measured, accepts } = measurementOfGauge({
    measure: "receipts",
    limit: 60_000,
    periodMillis: 10_000,
    readings,
  });
  expect(measured).toBe("18");
  expect(["17", "0s", "60", "3m"].filter((text) => valuesIn(text).some(accepts))).toEqual(["17", "0s"]);
});

test("a fault that comes and goes may be reported with the orders of one episode or of all", () => {
  const readings = [0, 3, 5, 0, 2, 5, 0].map((unreadable, index) => ({
    at: 10_000 * (index - 6),
    value: 10_000 * unreadable,
    kind: unreadable > 3 ? ("slow" as const) : ("good" as const),
    counts: { unreadable },
  }));
  const { measured, accepts } = measurementOfGauge({
    measure: "writes",
    limit: 30_000,
    periodMillis: 10_000,
    readings,
  });
  expect(measured).toBe("5");
  expect(["5", "10", "50s", "30", "9m"].filter((text) => valuesIn(text).some(accepts))).toEqual(["5", "10", "50s"]);
});
