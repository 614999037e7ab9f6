// The checks of predictions, on answers whose worth is known. The truths are made up: labs read theirs from the engine.
import { describe, expect, test } from "vitest";
import type { Evaluator, Evidence, Failure, Judgement } from "../../model/lab.ts";
import type { Truth } from "../../model/run.ts";
import type { Prediction } from "../../model/prediction.ts";
import { predictsClasses } from "./classes.ts";
import { predictsMany } from "./multiple-select.ts";
import { inOrder, predictsOrder } from "./order.ts";
import { predictsChoice, predictsNumber } from "./predictions.ts";
import { predictsTable } from "./table.ts";
import { predictsText } from "./text.ts";

const predictions: readonly Prediction[] = [
  { id: "share", kind: "number", unit: "percent" },
  { id: "either", kind: "choice", options: ["left", "right", "yes"] },
  { id: "some", kind: "many", options: ["exec", "http", "ping"] },
  { id: "steps", kind: "order", steps: ["kill", "term", "gone", "endpoint"] },
  { id: "kinds", kind: "classes", items: ["api-server", "kubelet"], classes: ["control-plane", "node"] },
  {
    id: "quorum",
    kind: "table",
    rows: ["3", "4"],
    columns: [
      { id: "quorum", kind: "number", unit: "count" },
      { id: "writes", kind: "mark" },
      { id: "leader", kind: "text" },
    ],
    given: { "3": { leader: "etcd-1" } },
  },
  {
    id: "matrix",
    kind: "table",
    rows: ["scheduler", "kubelet"],
    columns: [
      { id: "api-server", kind: "mark" },
      { id: "kubelet", kind: "mark" },
    ],
  },
  { id: "address", kind: "text" },
];

const truth: Truth = {
  share: 40,
  either: ["left", "right"],
  some: ["exec", "http"],
  kinds: { "api-server": "control-plane", kubelet: ["node", "control-plane"] },
  quorum: { "3": { quorum: 2, writes: "yes", leader: "etcd-1" }, "4": { quorum: 3, writes: "no", leader: "etcd-2" } },
  matrix: { scheduler: ["api-server"], kubelet: ["api-server"] },
  address: "10.244.1.2",
};

function judged(check: Evaluator, answer: unknown, truths: Truth = truth): Judgement {
  return check.judge({
    lab: { id: "test/lab", predictions },
    submission: { files: {}, answers: Object.fromEntries(predictions.map(({ id }) => [id, answer])), commands: [] },
    truth: truths,
  } as unknown as Evidence);
}

const share = predictsNumber({ id: "share", unit: "percent", tolerance: { percent: 10 }, beliefs: [] });
const either = predictsChoice({ id: "either", misconceptions: {} });
const some = predictsMany({ id: "some", misconceptions: { ping: "probes/reachable-means-healthy" } });
const steps = predictsOrder({
  id: "steps",
  before: [...inOrder("term", "kill", "gone"), ["term", "endpoint"]],
  beliefs: [{ id: "endpoint-first", pair: ["term", "endpoint"], misconception: "termination/endpoints-first" }],
});
const kinds = predictsClasses({
  id: "kinds",
  beliefs: [{ id: "node", item: "api-server", answer: "node", misconception: "components/all-on-nodes" }],
});
const quorum = predictsTable({
  id: "quorum",
  beliefs: [{ id: "half", cell: "*/quorum", answer: 2, misconception: "etcd/half-is-enough" }],
});
const matrix = predictsTable({
  id: "matrix",
  beliefs: [{ id: "direct", cell: "scheduler/kubelet", answer: "yes", misconception: "components/direct" }],
});
const address = predictsText({
  id: "address",
  accepted: ["10.244.1.2/24"],
  beliefs: [{ id: "node", answers: ["192.168.64.3"], misconception: "cni/node-address" }],
});

const right = { "3": { quorum: 2, writes: true }, "4": { quorum: "3", writes: "no", leader: "etcd-2" } };

describe("an answer", () => {
  const cases: readonly (readonly [
    says: string,
    check: Evaluator,
    answer: unknown,
    judged: Partial<Failure> | { readonly kind: "passed" },
  ])[] = [
    ["a share within a tenth", share, "44 %", { kind: "passed" }],
    [
      "a share a little more off",
      share,
      45,
      { reason: "share", facts: { question: "share", expected: "40 %", answered: "45 %" } },
    ],
    ["a share in seconds", share, "40 s", { reason: "unreadable" }],
    ["one of two right options", either, "right", { kind: "passed" }],
    ["YAML's yes is the option yes", either, true, { reason: "either/yes" }],
    ["an option that there is not", either, "up", { reason: "unreadable" }],
    ["all right options", some, ["http", "exec"], { kind: "passed" }],
    ["one of two", some, ["exec"], { reason: "some", earnedPercent: 50 }],
    [
      "a wrong one more is the belief's, and costs its share",
      some,
      ["exec", "http", "ping"],
      { reason: "some/ping", earnedPercent: 66, misconception: "probes/reachable-means-healthy" },
    ],
    ["no list", some, "exec", { reason: "unreadable" }],
    ["one order that keeps the pairs", steps, ["term", "kill", "gone", "endpoint"], { kind: "passed" }],
    ["another one", steps, ["term", "endpoint", "kill", "gone"], { kind: "passed" }],
    [
      "one broken pair of three is a third of the points",
      steps,
      ["term", "gone", "kill", "endpoint"],
      { reason: "steps", facts: { question: "steps", first: "kill", second: "gone" }, earnedPercent: 66 },
    ],
    [
      "a broken pair that a belief turns around",
      steps,
      ["endpoint", "term", "gone", "kill"],
      { reason: "steps/endpoint-first", misconception: "termination/endpoints-first", earnedPercent: 33 },
    ],
    ["a step twice", steps, ["term", "term", "kill", "gone"], { reason: "unreadable" }],
    ["no order", steps, undefined, { reason: "unanswered" }],
    [
      "not sure of the order",
      steps,
      "not-sure",
      { reason: "not-sure", facts: { expected: "term, kill, gone, endpoint" } },
    ],
    [
      "an item of which two classes are right",
      kinds,
      { "api-server": "control-plane", kubelet: "node" },
      { kind: "passed" },
    ],
    [
      "a wrong class",
      kinds,
      { "api-server": "node", kubelet: "node" },
      { reason: "kinds/node", earnedPercent: 50, misconception: "components/all-on-nodes" },
    ],
    ["an item without a class", kinds, { kubelet: "node" }, { reason: "incomplete", earnedPercent: 50 }],
    ["a whole table", quorum, right, { kind: "passed" }],
    [
      "a wrong number is the belief's",
      quorum,
      { ...right, "4": { quorum: 2, writes: "no", leader: "etcd-2" } },
      { reason: "quorum/half", earnedPercent: 80, misconception: "etcd/half-is-enough" },
    ],
    [
      "swapped rows",
      quorum,
      { "3": { quorum: 3, writes: "no" }, "4": { quorum: 2, writes: "yes", leader: "etcd-2" } },
      { earnedPercent: 20 },
    ],
    ["a table of names of Object.prototype", quorum, { constructor: { quorum: 2 } }, { reason: "unanswered" }],
    ["not sure of the table", quorum, "not-sure", { reason: "quorum", earnedPercent: 0 }],
    ["a text in the place of a table", quorum, "2", { reason: "unreadable" }],
    [
      "not sure of the marks",
      matrix,
      "not-sure",
      { reason: "matrix", earnedPercent: 0, facts: { answered: "not-sure" } },
    ],
    ["all marks", matrix, { scheduler: ["api-server"], kubelet: ["api-server"] }, { kind: "passed" }],
    [
      "no marks at all are no answer, though most cells are empty",
      matrix,
      { scheduler: [], kubelet: null },
      { reason: "unanswered" },
    ],
    ["an empty table gives nothing away", quorum, { "3": {}, "4": { quorum: "" } }, { reason: "unanswered" }],
    [
      "what is right so far",
      quorum,
      { "3": { quorum: 2, writes: "yes" }, "4": {} },
      { reason: "incomplete", facts: { open: 3, total: 5 }, earnedPercent: 40 },
    ],
    [
      "every mark is not all right",
      matrix,
      { scheduler: ["api-server", "kubelet"], kubelet: ["api-server", "kubelet"] },
      { reason: "matrix/direct", earnedPercent: 50, misconception: "components/direct" },
    ],
    ["an address", address, " `10.244.1.2` ", { kind: "passed" }],
    ["another form of it", address, "10.244.1.2/24", { kind: "passed" }],
    ["dots in other places are another address", address, "1.0244.1.2", { reason: "address" }],
    [
      "an address that a belief leads to",
      address,
      "192.168.64.3",
      { reason: "address/node", misconception: "cni/node-address" },
    ],
    ["a list in the place of a text", address, ["10.244.1.2"], { reason: "unreadable" }],
  ];
  test.each(cases)("%s", (_, check, answer, expected) => {
    expect(judged(check, answer)).toMatchObject(expected);
  });
});

test("cells say what was answered and what is right, and name the belief", () => {
  const failure = judged(quorum, { "3": { quorum: 2, writes: "yes" }, "4": { quorum: 2, leader: "not-sure" } });
  expect(failure).toMatchObject({
    cells: [
      { id: "3/quorum", isRight: true, answered: "2", expected: "2" },
      { id: "3/writes", isRight: true },
      { id: "4/quorum", isRight: false, answered: "2", expected: "3", reason: "quorum/half" },
      { id: "4/writes", isRight: false, answered: "", expected: "" },
      { id: "4/leader", isRight: false, answered: "not-sure", expected: "etcd-2" },
    ],
  });
});

test("a check may be about a part of a table", () => {
  const writes = predictsTable({ id: "quorum", columns: ["writes"] });
  expect(judged(writes, { "3": { writes: "yes" }, "4": { writes: "no" } })).toEqual({ kind: "passed" });
});

test("an order that the engine broke is the lab's fault", () => {
  expect(() => judged(steps, [], { ...truth, steps: ["kill", "term", "gone", "endpoint"] })).toThrow(
    "term before kill",
  );
});
