// Compares quiz keys and lab predictions with what real software printed.
import { advance, boot, exec, inject, request, workers } from "@workbook/engine";
import { judgeItem, labOf, quizzes, variantsOf } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { leaderOf, memberNames, withMembers } from "../../../labs/chapters/etcd/members.ts";
import { cellsAt } from "./cells.ts";
import { sessionsIn } from "./recordings.ts";
import { readingsOf } from "./session.ts";

const sessions = sessionsIn("keys");
/** These sessions confirm no keys. The engine runs their commands instead. */
const REPLAYED = ["crd-versions", "pitfalls"];

function expectQuizKey(key: string, answer: string): void {
  const [chapter, id, variant = 0] = key.split(/[/#]/);
  const item = quizzes.find((quiz) => quiz.chapter === chapter)?.items.find((one) => one.id === id);
  const form = item && variantsOf(item)[Number(variant)];
  if (form === undefined) throw new Error(`there is no question ${key}`);
  const list = answer.split(",");
  const given =
    { multiple: list, order: list, match: Object.fromEntries(list.map((pair) => pair.split(":"))) }[form.kind] ??
    answer;
  expect(judgeItem(form, given).isRight, answer).toBe(true);
}

/** The reference solution stands for the lab's truth here, because test/labs/labs.test.ts requires it to pass. */
function expectPrediction(key: string, answer: string): void {
  const [id = "", path = ""] = key.split(":");
  const lab = labOf(id);
  const parts = answer.split(/[ ,]/);
  const isUnordered = lab.predictions.some((one) => one.id === path && one.kind === "many");
  expect(isUnordered ? parts.toSorted() : parts).toEqual(cellsAt(lab, path).flatMap(({ values }) => values));
}

describe.each([...sessions].filter(([name]) => !REPLAYED.includes(name)))("%s", (_, session) => {
  test.each([...readingsOf(session)])("$key", ({ key, output, answer }) => {
    expect(answer, `the pattern does not match: ${output}`).toBeDefined();
    (key.includes(":") ? expectPrediction : expectQuizKey)(key, answer);
  });
});

test.each(REPLAYED)("%s: the engine prints what the real control plane did", (name) => {
  const steps = sessions.get(name).steps.slice(1);
  let world = boot(workers(1), { seed: 1 });
  const printed = steps.map(({ command }) => {
    const executed = exec(world, command);
    world = executed.world;
    return (executed.stdout + executed.stderr).trimEnd();
  });
  expect(printed).toEqual(steps.map(({ output }) => output));
});

test("without a quorum, the engine serves cached lists for half a minute, and again once it is back", () => {
  const recorded = sessions.get("quorum").steps.find(({ output }) => output.startsWith("429")).output;
  const cached = (world) =>
    request(world, { method: "GET", path: "/api/v1/namespaces/default/configmaps", query: { resourceVersion: "0" } })
      .response;
  const whole = withMembers(3);
  const followers = memberNames(3).filter((member) => member !== leaderOf(whole));
  const [first] = followers;
  const killed = followers.reduce((world, member) => inject(world, { kind: "kill", process: `${member}/etcd` }), whole);
  const lost = advance(killed, { for: 10_000 });
  expect(cached(advance(lost, { for: 15_000 })).code).toBe(200);
  const later = advance(lost, { for: 30_000 });
  const status = JSON.parse(recorded.split("\n")[1]);
  expect(cached(later)).toMatchObject({
    code: 429,
    body: { ...status, details: { retryAfterSeconds: expect.any(Number) } },
  });
  expect(cached(advance(inject(later, { kind: "restart", process: `${first}/etcd` }), { for: 60_000 })).code).toBe(200);
});
